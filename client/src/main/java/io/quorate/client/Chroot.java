package io.quorate.client;

/// The subtree that a client uses as its root. Servers do not know it: the client adds the prefix to the paths of
/// requests and removes it from those of replies.
///
/// @param prefix empty, or a path without a trailing slash
public record Chroot(String prefix) {
    public static final Chroot NONE = new Chroot("");

    /// @throws IllegalArgumentException if `path` is invalid
    public static Chroot of(String path) {
        if (path.equals("/")) {
            return NONE;
        }
        ZnodePath.check(path);
        return new Chroot(path);
    }

    /// Adds the prefix.
    public String outward(String path) {
        if (prefix.isEmpty()) {
            return path;
        }
        return path.equals("/") ? prefix : prefix + path;
    }

    /// Whether a path of a server is below the chroot.
    boolean holds(String path) {
        return prefix.isEmpty() || path.equals(prefix) || path.startsWith(prefix + "/");
    }

    /// Removes the prefix. Paths outside of the chroot stay unchanged, and so does that of the member list.
    public String inward(String path) {
        if (prefix.isEmpty() || (path.equals(MemberWatch.PATH) && !prefix.equals(path))) {
            return path;
        }
        if (path.equals(prefix)) {
            return "/";
        }
        return path.startsWith(prefix + "/") ? path.substring(prefix.length()) : path;
    }
}
