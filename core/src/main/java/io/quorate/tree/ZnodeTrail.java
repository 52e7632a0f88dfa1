package io.quorate.tree;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The chain of znodes from the root along one path, used to find a znode and to change it. A trail moves from
/// path to path, and searches only the names in which they differ. Not thread-safe.
///
/// Paths are as clients write them, with `/` for the root. In {@link #pathBytes}, as in snapshots, the root's path
/// is empty.
final class ZnodeTrail {
    private static final int INITIAL_LEVELS = 6;
    private static final byte[] NO_BYTES = {};

    private enum Outcome {
        /// The last level is the znode at the path.
        FOUND,

        /// The last level is the parent, and `vacancy` is the position for the missing child.
        VACANT,

        /// The parent is missing, or the path is malformed.
        UNREACHABLE
    }

    private final OwnedPages owned;

    /// For each level up to `depth`: the znode, its position among its siblings, the end of its name in `bytes`,
    /// and the {@linkplain OwnedPages#placeBelow hash of its place}.
    private Znode[] znodes = new Znode[INITIAL_LEVELS];

    private long[] positions = new long[INITIAL_LEVELS];
    private int[] ends = new int[INITIAL_LEVELS];
    private int[] places = new int[INITIAL_LEVELS];
    private int depth;

    private byte[] bytes = NO_BYTES;
    private int length;

    /// The path for which `outcome` holds; null after a child was added or removed.
    private @Nullable String path;

    private Outcome outcome = Outcome.UNREACHABLE;
    private long vacancy;

    ZnodeTrail(Znode root, OwnedPages owned) {
        this.owned = owned;
        znodes[0] = root;
    }

    /// The znode at `path`, or null if there is none.
    static @Nullable Znode find(Znode root, String path) {
        byte[] bytes = path.getBytes(StandardCharsets.UTF_8);
        if (bytes.length == 0 || bytes[0] != '/') {
            return null;
        }
        if (bytes.length == 1) {
            return root;
        }
        Children children = root.children();
        int slash = 0;
        while (true) {
            int end = ZnodeName.endAfter(bytes, slash, bytes.length);
            Object packed = children.packedChild(bytes, slash + 1, end);
            if (packed == null || end == bytes.length) {
                return packed == null ? null : Znode.unpacked(packed);
            }
            children = Znode.childrenOfPacked(packed);
            slash = end;
        }
    }

    /// Converts a client path to the format of snapshots, in which the root is empty. The empty client path is
    /// invalid, and is mapped to a path that matches no znode.
    static String toInternalPath(String path) {
        if (path.isEmpty()) {
            return "/";
        }
        return path.length() == 1 && path.charAt(0) == '/' ? "" : path;
    }

    /// Moves to `target`, and returns its znode, or null if there is none.
    @Nullable
    Znode moveTo(String target) {
        return move(target, false);
    }

    /// Like {@link #moveTo}, but faster if the name is greater than those of all siblings, as is usual for a new
    /// znode.
    @Nullable
    Znode moveToNew(String target) {
        return move(target, true);
    }

    @SuppressWarnings("ReferenceEquality") // a txn has the same string as the request that was just checked
    private @Nullable Znode move(String target, boolean isLikelyLast) {
        if (target != path) {
            path = target;
            int common = encode(toInternalPath(target));
            while (depth > 0 && (ends[depth] > common || (ends[depth] < length && bytes[ends[depth]] != '/'))) {
                depth--;
            }
            outcome = descend(isLikelyLast);
        }
        return outcome == Outcome.FOUND ? znodes[depth] : null;
    }

    /// Replaces the path in `bytes`, and returns how many bytes at its start have not changed.
    private int encode(String text) {
        int chars = text.length();
        if (chars > bytes.length) {
            bytes = Arrays.copyOf(bytes, chars + chars / 2);
        }
        byte[] out = bytes;
        int limit = Math.min(chars, length);
        int common = 0;
        // A byte that is not ASCII is negative, and so equals no char.
        while (common < limit && out[common] == text.charAt(common)) {
            common++;
        }
        int allBits = 0;
        for (int i = common; i < chars; i++) {
            char c = text.charAt(i);
            allBits |= c;
            out[i] = (byte) c;
        }
        length = chars;
        if (allBits > Byte.MAX_VALUE) {
            bytes = text.getBytes(StandardCharsets.UTF_8);
            length = bytes.length;
        }
        return common;
    }

    private Outcome descend(boolean isLikelyLast) {
        while (ends[depth] < length) {
            int slash = ends[depth];
            int end = ZnodeName.endAfter(bytes, slash, length);
            if (bytes[slash] != '/' || end == slash + 1) {
                return Outcome.UNREACHABLE;
            }
            Children children = znodes[depth].children();
            long position = isLikelyLast && end == length
                    ? children.positionOfLikelyLast(bytes, slash + 1, end)
                    : children.positionOf(bytes, slash + 1, end);
            if (position < 0) {
                vacancy = position;
                return end == length ? Outcome.VACANT : Outcome.UNREACHABLE;
            }
            push(children.at(position), position, end);
        }
        return Outcome.FOUND;
    }

    private void push(Znode znode, long position, int end) {
        depth++;
        if (depth == znodes.length) {
            znodes = Arrays.copyOf(znodes, 2 * depth);
            positions = Arrays.copyOf(positions, 2 * depth);
            ends = Arrays.copyOf(ends, 2 * depth);
            places = Arrays.copyOf(places, 2 * depth);
        }
        znodes[depth] = znode;
        positions[depth] = position;
        ends[depth] = end;
        places[depth] = OwnedPages.placeBelow(places[depth - 1], position);
    }

    Znode root() {
        return znodes[0];
    }

    /// The parent of the znode at the current path, even if that znode is missing; null if there is no parent.
    @Nullable
    Znode parent() {
        return outcome == Outcome.UNREACHABLE || parentDepth() < 0 ? null : znodes[parentDepth()];
    }

    private int parentDepth() {
        return outcome == Outcome.FOUND ? depth - 1 : depth;
    }

    /// The current path in UTF-8, up to {@link #pathLength}. The array must not be modified or kept.
    byte[] pathBytes() {
        return bytes;
    }

    int pathLength() {
        return length;
    }

    /// The length of the parent's path in {@link #pathBytes}. The path must have a {@link #parent}.
    int parentPathLength() {
        return ends[parentDepth()];
    }

    /// Replaces the znode at the current path, which must exist, with `other`, which has the same name.
    void replace(Znode other) {
        znodes[depth] = other;
        for (int level = depth; level > 0; level--) {
            Znode parent = znodes[level - 1];
            Children siblings = parent.children();
            Children changed = siblings.replacedAt(positions[level], znodes[level], owned, places[level - 1]);
            if (changed == siblings) {
                // A page was changed in place, and the ancestors already lead to it.
                return;
            }
            znodes[level - 1] = parent.withChildren(changed);
        }
    }

    /// Adds `child` at the current path, which must have a parent and no znode. Returns the new parent.
    Znode insert(Znode child, ChildHistory history) {
        return replaceChildren(znodes[depth].children().insertedAt(vacancy, child, owned, places[depth]), history);
    }

    /// Removes the znode at the current path, if there is one. The path must have a parent. Returns the new parent.
    Znode remove(ChildHistory history) {
        if (outcome == Outcome.VACANT) {
            return replaceChildren(znodes[depth].children(), history);
        }
        long position = positions[depth--];
        return replaceChildren(znodes[depth].children().removedAt(position, owned, places[depth]), history);
    }

    private Znode replaceChildren(Children children, ChildHistory history) {
        Znode parent = znodes[depth].withChildren(children, history, ZnodeDigest.isExempt(bytes, 0, ends[depth]));
        replace(parent);
        path = null;
        outcome = Outcome.UNREACHABLE;
        return parent;
    }
}
