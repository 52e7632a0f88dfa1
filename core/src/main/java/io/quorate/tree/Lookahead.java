package io.quorate.tree;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Looks up a batch of paths in one tree before their requests are served.
///
/// In a large tree, a lookup spends most of its time on a chain of cache misses. This class interleaves several
/// lookups step by step, so that the CPU handles their misses in parallel. That works only if the memory
/// accesses directly follow each other, hence the many short loops.
final class Lookahead {
    /// The number of interleaved lookups. More would exceed the cache misses that a CPU can have in flight.
    private static final int GROUP = 16;

    /// How far {@link #indexOf} searches ahead: requests may be served out of order, and some never look up
    /// their path.
    private static final int MOST_SKIPPED = 16;

    private final String[] paths;
    private final @Nullable Znode[] found;

    /// The index of the path that is expected next. Not synchronized: a stale value is harmless.
    private int next;

    private Lookahead(String[] paths) {
        this.paths = paths;
        this.found = new Znode[paths.length];
    }

    static Lookahead of(Znode root, List<String> paths) {
        Lookahead ahead = new Lookahead(paths.toArray(String[]::new));
        Group group = new Group(ahead.found);
        for (int from = 0; from < ahead.paths.length; from += GROUP) {
            for (int i = from; i < Math.min(ahead.paths.length, from + GROUP); i++) {
                group.add(root, ZnodeTrail.inside(ahead.paths[i]), i);
            }
            group.finish();
        }
        return ahead;
    }

    /// Returns the index of this exact string instance among the next expected paths, or -1.
    @SuppressWarnings("ReferenceEquality") // a second lookup is cheaper than comparing strings
    int indexOf(String path) {
        int from = next;
        for (int i = from; i < Math.min(paths.length, from + MOST_SKIPPED); i++) {
            if (paths[i] == path) {
                next = i + 1;
                return i;
            }
        }
        return -1;
    }

    /// Returns null if the znode does not exist.
    @Nullable
    Znode at(int index) {
        return found[index];
    }

    /// The state of one lookup: a page in the children of the last znode that it reached.
    private static final class Walk {
        private final int index;
        private final byte[] path;

        /// The end of the current name in `path`.
        private int end;

        private ZnodeName name = ZnodeName.of("");
        private Children children = Children.NONE;
        private Object[] page = Children.NONE.root;
        private int level;

        private @Nullable Object prefixes;
        private int slot;

        /// Whether the prefixes alone prove that `slot` is the right one.
        private boolean sure;

        private @Nullable Object candidate;

        Walk(int index, byte[] path) {
            this.index = index;
            this.path = path;
        }

        /// Descends into the children of `znode`. Returns false if the path ends here or is malformed.
        boolean enter(Znode znode) {
            int from = end + 1;
            if (end == path.length || path[end] != '/') {
                return false;
            }
            end = from;
            while (end < path.length && path[end] != '/') {
                end++;
            }
            name = new ZnodeName(path, from, end);
            children = znode.children();
            page = children.root;
            level = children.height;
            return true;
        }

        /// Returns the slot that most likely matches. Reads only the page's prefixes.
        private int likelySlot() {
            int stride = children.stride(level);
            int entries = CopyOnWriteBTree.entries(page, stride);
            int i = 0;
            sure = false;
            if (prefixes instanceof byte[] known) {
                int order = NamePrefixes.compareStart(name, known);
                if (order == 0) {
                    int head = NamePrefixes.head(name, known);
                    i = NamePrefixes.firstFrom(known, head);
                    sure = i == entries || NamePrefixes.at(known, i) != head;
                } else {
                    i = order < 0 ? 0 : entries;
                    sure = true;
                }
                i = Math.max(0, level > 0 && sure ? i - 1 : Math.min(i, entries - 1));
            }
            // In a branch page, select the slot of the child page, not that of the separator.
            return entries == 0 ? 0 : CopyOnWriteBTree.ENTRIES_AT + stride * i + stride - 1;
        }

        /// Descends one level, using the prefetched memory. Returns false if the znode does not exist.
        private boolean step() {
            if (level > 0) {
                page = sure && candidate instanceof Object[] below
                        ? below
                        : CopyOnWriteBTree.below(page, children.covering(page, name));
                level--;
                return true;
            }
            int i = isCandidate() ? slot - CopyOnWriteBTree.ENTRIES_AT : children.search(page, 1, name);
            candidate = i < 0 ? null : CopyOnWriteBTree.key(page, 1, i);
            return candidate != null;
        }

        private boolean isCandidate() {
            return slot > 0 && candidate != null && name.compareTo(Znode.nameOfPacked(candidate)) == 0;
        }
    }

    private static final class Group {
        private final @Nullable Znode[] found;
        private final Walk[] walks = new Walk[GROUP];
        private int open;

        /// Prevents the JIT compiler from eliminating the prefetching reads.
        @SuppressWarnings("UnusedVariable")
        private int touched;

        Group(@Nullable Znode[] found) {
            this.found = found;
        }

        void add(Znode root, String path, int index) {
            goOn(new Walk(index, path.getBytes(StandardCharsets.UTF_8)), root);
        }

        private void goOn(Walk walk, Znode znode) {
            if (walk.enter(znode)) {
                walks[open++] = walk;
            } else if (walk.end == walk.path.length) {
                found[walk.index] = znode;
            }
        }

        void finish() {
            while (open > 0) {
                fetch();
                step();
            }
        }

        private void fetch() {
            for (int i = 0; i < open; i++) {
                walks[i].prefixes = walks[i].page[0];
            }
            for (int i = 0; i < open; i++) {
                touch(walks[i].prefixes);
            }
            for (int i = 0; i < open; i++) {
                walks[i].slot = walks[i].likelySlot();
            }
            for (int i = 0; i < open; i++) {
                walks[i].candidate = walks[i].page[walks[i].slot];
            }
            for (int i = 0; i < open; i++) {
                touch(walks[i].candidate);
            }
        }

        /// Prefetches `memory`. A byte array may span several cache lines.
        private void touch(@Nullable Object memory) {
            if (memory instanceof byte[] bytes) {
                touched += bytes[bytes.length - 1] + bytes[bytes.length >> 1];
            } else if (memory instanceof Object[] page) {
                touched += page.length;
            }
        }

        private void step() {
            int before = open;
            open = 0;
            for (int i = 0; i < before; i++) {
                Walk walk = walks[i];
                boolean isAtLeaf = walk.level == 0;
                if (!walk.step()) {
                    continue;
                }
                if (isAtLeaf && walk.candidate != null) {
                    goOn(walk, Znode.unpacked(walk.candidate));
                } else {
                    walks[open++] = walk;
                }
            }
        }
    }
}
