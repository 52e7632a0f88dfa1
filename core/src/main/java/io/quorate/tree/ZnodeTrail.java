package io.quorate.tree;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The chain of znodes from the root to one znode, used to find that znode and to replace it.
///
/// Paths have the snapshot format: empty for the root, otherwise a slash before each name and none at the end.
final class ZnodeTrail {
    private static final int INITIAL_CAPACITY = 8;

    private final String path;
    private final Znode[] znodes;

    /// The position of each znode among its parent's children.
    private final long[] positions;

    private final int depth;

    /// Caches the last child lookup. Not synchronized: a stale value is harmless.
    private @Nullable ChildPosition lastChild;

    private record ChildPosition(ChildPath path, long position) {}

    private ZnodeTrail(String path, Znode[] znodes, long[] positions, int depth) {
        this.path = path;
        this.znodes = znodes;
        this.positions = positions;
        this.depth = depth;
    }

    /// The trail to the znode at `path`, or null if there is none.
    static @Nullable ZnodeTrail to(Znode root, String path) {
        Znode[] znodes = new Znode[INITIAL_CAPACITY];
        long[] positions = new long[INITIAL_CAPACITY];
        znodes[0] = root;
        int depth = 0;
        byte[] bytes = path.getBytes(StandardCharsets.UTF_8);
        for (int at = 0; at < bytes.length; at = endOfName(bytes, at)) {
            Children children = znodes[depth].children();
            if (bytes[at] != '/') {
                return null;
            }
            long position = children.positionOf(name(bytes, at));
            if (position < 0) {
                return null;
            }
            depth++;
            if (depth == znodes.length) {
                znodes = Arrays.copyOf(znodes, 2 * depth);
                positions = Arrays.copyOf(positions, 2 * depth);
            }
            znodes[depth] = children.at(position);
            positions[depth] = position;
        }
        return new ZnodeTrail(path, znodes, positions, depth);
    }

    /// Returns the trail to `path`, reusing `known` if possible. `known` may lead to another znode or belong to
    /// another tree. It often leads to a sibling, and then only the last step is searched.
    @SuppressWarnings("ReferenceEquality") // a trail is valid only for the same root instance
    static @Nullable ZnodeTrail to(Znode root, String path, @Nullable ZnodeTrail known) {
        if (known == null || known.znodes[0] != root) {
            return to(root, path);
        }
        if (known.path.equals(path)) {
            return known;
        }
        int slash = path.lastIndexOf('/');
        boolean siblings = slash >= 0
                && known.path.lastIndexOf('/') == slash
                && known.path.regionMatches(0, path, 0, slash)
                && slash + 1 < path.length();
        return siblings ? known.toSibling(path, ZnodeName.of(path.substring(slash + 1))) : to(root, path);
    }

    private @Nullable ZnodeTrail toSibling(String other, ZnodeName name) {
        Children siblings = znodes[depth - 1].children();
        long position = siblings.positionOf(name);
        if (position < 0) {
            return null;
        }
        long[] otherPositions = Arrays.copyOf(positions, depth + 1);
        otherPositions[depth] = position;
        Znode[] others = Arrays.copyOf(znodes, depth + 1);
        others[depth] = siblings.at(position);
        return new ZnodeTrail(other, others, otherPositions, depth);
    }

    /// The znode at `path`, or null if there is none.
    static @Nullable Znode find(Znode root, String path) {
        Znode znode = root;
        byte[] bytes = path.getBytes(StandardCharsets.UTF_8);
        for (int at = 0; at < bytes.length && znode != null; at = endOfName(bytes, at)) {
            znode = bytes[at] == '/' ? znode.children().get(name(bytes, at)) : null;
        }
        return znode;
    }

    /// Converts a client path to the internal format, in which the root is empty. The empty client path is
    /// invalid, and is mapped to a path that matches no znode.
    static String toInternalPath(String path) {
        return switch (path) {
            case "/" -> "";
            case "" -> "/";
            default -> path;
        };
    }

    private static ZnodeName name(byte[] path, int slash) {
        return new ZnodeName(path, slash + 1, endOfName(path, slash));
    }

    private static int endOfName(byte[] path, int slash) {
        int end = slash + 1;
        while (end < path.length && path[end] != '/') {
            end++;
        }
        return end;
    }

    Znode last() {
        return znodes[depth];
    }

    /// The parent of the last znode; null if that is the root.
    @Nullable
    Znode parent() {
        return depth == 0 ? null : znodes[depth - 1];
    }

    /// Returns the position of `path` among the children of the last znode; negative if it does not exist.
    long positionOf(ChildPath path) {
        ChildPosition cached = lastChild;
        if (cached == null || !cached.path.full().equals(path.full())) {
            cached = new ChildPosition(path, last().children().positionOfLikelyLast(path.name()));
            lastChild = cached;
        }
        return cached.position;
    }

    /// Returns the child of the last znode at `path`, or null.
    @Nullable
    Znode child(ChildPath path) {
        long position = positionOf(path);
        return position < 0 ? null : last().children().at(position);
    }

    Znode root() {
        return znodes[0];
    }

    /// Replaces the last znode with `other`, which has the same name, and returns the trail in the new tree.
    ZnodeTrail with(Znode other) {
        Znode[] others = new Znode[znodes.length];
        others[depth] = other;
        for (int i = depth; i > 0; i--) {
            Znode parent = znodes[i - 1];
            others[i - 1] = parent.withChildren(parent.children().withAt(positions[i], others[i]));
        }
        return new ZnodeTrail(path, others, positions, depth);
    }
}
