package io.quorate.tree;

import static org.assertj.core.api.Assertions.assertThat;

/// Checks the structural invariants of a B-tree.
final class BTreeShape {
    private BTreeShape() {}

    static void check(CopyOnWriteBTree<?> pages) {
        int entries = pages.isEmpty() ? 0 : countBelow(pages, pages.root, pages.height);
        assertThat(entries).isEqualTo(pages.size());
        if (pages.height > 0) {
            assertThat(CopyOnWriteBTree.entryCount(pages.root, 2))
                    .as("children of the root")
                    .isGreaterThanOrEqualTo(2);
        }
    }

    private static int countBelow(CopyOnWriteBTree<?> pages, Object[] page, int level) {
        int stride = pages.stride(level);
        int entries = CopyOnWriteBTree.entryCount(page, stride);
        assertThat(entries).isBetween(1, CopyOnWriteBTree.MAX_ENTRIES);
        assertThat(page.length).isEqualTo(CopyOnWriteBTree.FIRST_ENTRY + stride * entries);
        if (level == 0) {
            return entries;
        }
        int below = 0;
        for (int i = 0; i < entries; i++) {
            below += countBelow(pages, CopyOnWriteBTree.childPage(page, i), level - 1);
        }
        return below;
    }
}
