package io.quorate.tree;

/// Searches one page of {@link Children} for a name. The name is in `name` from `from` to `to` (exclusive), so that
/// a lookup needs no object for each name of its path. Larger pages are searched through their {@link NamePrefixes}.
final class NameSearch {
    private NameSearch() {}

    /// Returns the index of the entry with the name, or `-1 - insertionPoint`.
    static int inPage(Object[] page, int stride, byte[] name, int from, int to) {
        int low = 0;
        int high = (page.length - CopyOnWriteBTree.FIRST_ENTRY) >> (stride - 1);
        if (page[0] instanceof byte[] prefixes) {
            int order = NamePrefixes.comparePrefix(name, from, to, prefixes);
            if (order != 0) {
                return order < 0 ? -1 : -high - 1;
            }
            int head = NamePrefixes.head(name, from, to, prefixes);
            low = NamePrefixes.lowerBound(prefixes, head);
            int end = low;
            while (end < high && NamePrefixes.at(prefixes, end) == head) {
                end++;
            }
            high = end;
        }
        while (low < high) {
            int middle = (low + high) >>> 1;
            int order = compare(name, from, to, CopyOnWriteBTree.key(page, stride, middle));
            if (order == 0) {
                return middle;
            }
            if (order > 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return -low - 1;
    }

    /// Returns the index of the child page in whose range the name falls.
    static int inBranch(Object[] page, byte[] name, int from, int to) {
        int i = inPage(page, CopyOnWriteBTree.BRANCH_STRIDE, name, from, to);
        return i >= 0 ? i : Math.max(0, -i - 2);
    }

    /// Compares the name with that of a packed znode or a separator.
    static int compare(byte[] name, int from, int to, Object packed) {
        return ZnodeRecord.compareName(name, from, to, Znode.recordOf(packed));
    }
}
