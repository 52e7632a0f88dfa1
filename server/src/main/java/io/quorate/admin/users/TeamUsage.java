package io.quorate.admin.users;

import io.quorate.model.users.ProtectedSubtree;
import io.quorate.tree.Quota;
import io.quorate.tree.Tree;
import io.quorate.tree.Znode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/// The size of each protected subtree, and its hard limits.
///
/// @param quotas the paths of all quotas
public record TeamUsage(List<Subtree> subtrees, List<String> quotas) {
    /// @param maxZnodes -1 for no limit, like `maxBytes`
    public record Subtree(
            String team, String path, boolean enforced, long znodes, long maxZnodes, long bytes, long maxBytes) {
        public boolean exceedsLimit() {
            return (maxZnodes >= 0 && znodes > maxZnodes) || (maxBytes >= 0 && bytes > maxBytes);
        }
    }

    /// Visits each protected znode.
    ///
    /// @param tree sealed
    public static TeamUsage of(Tree tree) {
        return new TeamUsage(
                tree.policy().subtrees().stream().map(one -> of(one, tree)).toList(),
                tree.quotas().keyList());
    }

    private static Subtree of(ProtectedSubtree subtree, Tree tree) {
        long znodes = 0;
        long bytes = 0;
        Deque<Iterator<Znode>> levels = new ArrayDeque<>();
        levels.push(Stream.ofNullable(tree.find(subtree.root())).iterator());
        while (!levels.isEmpty()) {
            if (levels.element().hasNext()) {
                Znode znode = levels.element().next();
                znodes++;
                bytes += znode.dataLength();
                if (znode.childCount() > 0) {
                    levels.push(znode.childZnodes().iterator());
                }
            } else {
                levels.pop();
            }
        }
        Quota quota = tree.quotaOf(subtree.root());
        return new Subtree(
                subtree.team(),
                subtree.root(),
                subtree.isEnforced(),
                znodes,
                quota == null ? -1 : quota.limits().countHardLimit(),
                bytes,
                quota == null ? -1 : quota.limits().byteHardLimit());
    }
}
