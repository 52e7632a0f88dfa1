package io.quorate.undelete;

import io.quorate.model.ZnodePath;
import io.quorate.subtree.ZnodePaths;
import io.quorate.tree.Tree;
import io.quorate.tree.Znode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/// The znodes at and below a path as they were, and those above it. Ephemeral znodes belong to their sessions, and the
/// server's own znodes to the server, so both are left out.
final class PastSubtree {
    private final String top;

    /// A parent comes before its children.
    private final NavigableMap<String, PastZnode> znodes = new TreeMap<>();

    private int ephemerals;

    PastSubtree(String top, Tree tree) {
        this.top = top;
        for (String above = top; above.lastIndexOf('/') > 0; ) {
            above = ZnodePath.parent(above);
            update(above, tree);
        }
        Deque<String> paths = new ArrayDeque<>(List.of(top));
        while (!paths.isEmpty()) {
            String path = paths.pop();
            Znode znode = tree.find(path);
            if (znode != null) {
                ephemerals += znode.isEphemeral() ? 1 : 0;
                update(path, tree);
                znode.childNameList().forEach(name -> paths.push(ZnodePath.child(path, name)));
            }
        }
    }

    /// Takes the znode's state from `tree`, if it exists there.
    void update(String path, Tree tree) {
        Znode znode = tree.find(path);
        if (znode != null && !znode.isEphemeral() && !path.equals("/") && !ZnodePaths.isSystem(path)) {
            znodes.put(path, PastZnode.of(path, znode));
        }
    }

    void removeIfChildless(String path) {
        if (!hasChildren(path)) {
            znodes.remove(path);
        }
    }

    boolean has(String path) {
        return znodes.containsKey(path);
    }

    boolean hasChildren(String path) {
        String next = znodes.higherKey(path + "/");
        return next != null && next.startsWith(path + "/");
    }

    boolean isEmpty() {
        return top.equals("/") ? znodes.isEmpty() : !znodes.containsKey(top);
    }

    boolean isAbove(String path) {
        return !ZnodePaths.isWithin(path, top);
    }

    List<PastZnode> znodes() {
        return List.copyOf(znodes.values());
    }

    int ephemerals() {
        return ephemerals;
    }
}
