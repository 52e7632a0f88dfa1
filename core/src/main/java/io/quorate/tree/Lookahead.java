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
    private static final int GROUP_SIZE = 16;

    /// How far {@link #indexOf} searches ahead: requests may be served out of order, and some never look up
    /// their path.
    private static final int MAX_SKIPPED = 16;

    private final String[] paths;
    private final @Nullable Znode[] found;

    /// The index of the path that is expected next. Not synchronized: a stale value is harmless.
    private int next;

    private Lookahead(String[] paths) {
        this.paths = paths;
        this.found = new Znode[paths.length];
    }

    static Lookahead of(Znode root, List<String> paths) {
        Lookahead result = new Lookahead(paths.toArray(String[]::new));
        Group group = new Group(result.found);
        for (int from = 0; from < result.paths.length; from += GROUP_SIZE) {
            for (int i = from; i < Math.min(result.paths.length, from + GROUP_SIZE); i++) {
                group.add(root, ZnodeTrail.toInternalPath(result.paths[i]), i);
            }
            group.finish();
        }
        return result;
    }

    /// Returns the index of this exact string instance among the next expected paths, or -1.
    @SuppressWarnings("ReferenceEquality") // a second lookup is cheaper than comparing strings
    int indexOf(String path) {
        int from = next;
        for (int i = from; i < Math.min(paths.length, from + MAX_SKIPPED); i++) {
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
    private static final class Lookup {
        private final int index;
        private final byte[] path;

        /// The end of the current name in `path`.
        private int end;

        private ZnodeName name = ZnodeName.of("");
        private Children children = Children.EMPTY;
        private Object[] page = Children.EMPTY.root;
        private int level;

        private @Nullable Object prefixes;
        private int slot;

        /// Whether the prefixes alone prove that `slot` is the right one.
        private boolean certain;

        private @Nullable Object candidate;

        Lookup(int index, byte[] path) {
            this.index = index;
            this.path = path;
        }

        /// Descends into the children of `znode`. Returns false if the path ends here or is malformed.
        boolean enter(Znode znode) {
            int from = end + 1;
            if (end == path.length || path[end] != '/') {
                return false;
            }
            end = ZnodeName.endAfter(path, end, path.length);
            name = new ZnodeName(path, from, end);
            children = znode.children();
            page = children.root;
            level = children.height;
            return true;
        }

        /// Returns the slot that most likely matches. Reads only the page's prefixes.
        private int likelySlot() {
            int stride = children.stride(level);
            int entries = CopyOnWriteBTree.entryCount(page, stride);
            int i = 0;
            certain = false;
            if (prefixes instanceof byte[] searchIndex) {
                int order = NamePrefixes.comparePrefix(name, searchIndex);
                if (order == 0) {
                    int head = NamePrefixes.head(name, searchIndex);
                    i = NamePrefixes.lowerBound(searchIndex, head);
                    certain = i == entries || NamePrefixes.at(searchIndex, i) != head;
                } else {
                    i = order < 0 ? 0 : entries;
                    certain = true;
                }
                i = Math.max(0, level > 0 && certain ? i - 1 : Math.min(i, entries - 1));
            }
            // In a branch page, select the slot of the child page, not that of the separator.
            return entries == 0 ? 0 : CopyOnWriteBTree.FIRST_ENTRY + stride * i + stride - 1;
        }

        /// Descends one level, using the prefetched memory. Returns false if the znode does not exist.
        private boolean step() {
            if (level > 0) {
                page = certain && candidate instanceof Object[] below
                        ? below
                        : CopyOnWriteBTree.childPage(page, children.childIndex(page, name));
                level--;
                return true;
            }
            int i = candidateMatches() ? slot - CopyOnWriteBTree.FIRST_ENTRY : children.search(page, 1, name);
            candidate = i < 0 ? null : CopyOnWriteBTree.key(page, 1, i);
            return candidate != null;
        }

        private boolean candidateMatches() {
            return slot > 0 && candidate != null && name.compareTo(Znode.nameOfPacked(candidate)) == 0;
        }
    }

    private static final class Group {
        private final @Nullable Znode[] found;
        private final Lookup[] lookups = new Lookup[GROUP_SIZE];
        private int active;

        /// Prevents the JIT compiler from eliminating the prefetching reads.
        @SuppressWarnings("UnusedVariable")
        private int touched;

        Group(@Nullable Znode[] found) {
            this.found = found;
        }

        void add(Znode root, String path, int index) {
            continueAt(new Lookup(index, path.getBytes(StandardCharsets.UTF_8)), root);
        }

        private void continueAt(Lookup lookup, Znode znode) {
            if (lookup.enter(znode)) {
                lookups[active++] = lookup;
            } else if (lookup.end == lookup.path.length) {
                found[lookup.index] = znode;
            }
        }

        void finish() {
            while (active > 0) {
                prefetch();
                step();
            }
        }

        private void prefetch() {
            for (int i = 0; i < active; i++) {
                lookups[i].prefixes = lookups[i].page[0];
            }
            for (int i = 0; i < active; i++) {
                touch(lookups[i].prefixes);
            }
            for (int i = 0; i < active; i++) {
                lookups[i].slot = lookups[i].likelySlot();
            }
            for (int i = 0; i < active; i++) {
                lookups[i].candidate = lookups[i].page[lookups[i].slot];
            }
            for (int i = 0; i < active; i++) {
                touch(lookups[i].candidate);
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
            int before = active;
            active = 0;
            for (int i = 0; i < before; i++) {
                Lookup lookup = lookups[i];
                boolean isAtLeaf = lookup.level == 0;
                if (!lookup.step()) {
                    continue;
                }
                if (isAtLeaf && lookup.candidate != null) {
                    continueAt(lookup, Znode.unpacked(lookup.candidate));
                } else {
                    lookups[active++] = lookup;
                }
            }
        }
    }
}
