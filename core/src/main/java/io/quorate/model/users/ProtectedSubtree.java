package io.quorate.model.users;

import java.util.List;
import java.util.stream.Stream;

/// A subtree in which each request needs a grant. Protected subtrees do not nest.
///
/// @param isEnforced if false, requests without a grant are only recorded
public record ProtectedSubtree(String root, String team, boolean isEnforced, List<Grant> grants) {
    /// @param path the root, or a znode below it
    /// @param isWrite whether it allows every operation, and not only reads
    public record Grant(String user, String path, boolean isWrite) {
        public boolean covers(String wanted, boolean wantsWrite) {
            return (isWrite || !wantsWrite) && isWithin(wanted, path);
        }
    }

    public ProtectedSubtree {
        grants = List.copyOf(grants);
    }

    public ProtectedSubtree enforcing(boolean enforces) {
        return new ProtectedSubtree(root, team, enforces, grants);
    }

    /// In place of the user's grant for the same path.
    public ProtectedSubtree with(Grant grant) {
        return grants.contains(grant)
                ? this
                : with(Stream.concat(without(grant.user, grant.path).grants.stream(), Stream.of(grant))
                        .toList());
    }

    public ProtectedSubtree without(String user, String path) {
        return with(grants.stream()
                .filter(one -> !one.user.equals(user) || !one.path.equals(path))
                .toList());
    }

    public ProtectedSubtree with(List<Grant> others) {
        return new ProtectedSubtree(root, team, isEnforced, others);
    }

    public boolean hasGrantBelow(String path) {
        return grants.stream().anyMatch(grant -> !grant.path.equals(path) && isWithin(grant.path, path));
    }

    /// Whether `path` is `top`, or below it.
    public static boolean isWithin(String path, String top) {
        return path.startsWith(top)
                && (path.length() == top.length() || top.length() == 1 || path.charAt(top.length()) == '/');
    }
}
