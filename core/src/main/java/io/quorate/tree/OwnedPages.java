package io.quorate.tree;

import org.jspecify.annotations.Nullable;

/// The pages that a {@link TreeDraft} has copied since it was last sealed. No sealed tree contains them, so they
/// can be changed in place.
///
/// This is a cache with one page per slot, so that pages need no field for their owner. A page that has lost its
/// slot is copied again, which is always correct.
final class OwnedPages {
    /// Owns nothing, so every change copies.
    static final OwnedPages NONE = new OwnedPages(0);

    private static final int SLOTS = 256;

    private final Object[] @Nullable [] pages;
    private final short[] usedSlots;
    private int used;

    OwnedPages() {
        this(SLOTS);
    }

    private OwnedPages(int slots) {
        pages = new Object[slots][];
        usedSlots = new short[slots];
    }

    /// Returns a hash of the place `step` below the place with the hash `above`.
    static int placeBelow(int above, long step) {
        return (int) (((above + step + 1) * 0x9E37_79B9_7F4A_7C15L) >>> Integer.SIZE);
    }

    /// Returns `page` if it is owned, and otherwise a copy.
    ///
    /// @param place a hash of the page's place in the tree; affects only how often pages are copied
    Object[] writable(Object[] page, int place) {
        if (pages.length == 0) {
            return page.clone();
        }
        int slot = place & (SLOTS - 1);
        Object[] known = pages[slot];
        if (known == null) {
            usedSlots[used++] = (short) slot;
        } else if (CopyOnWriteBTree.isSamePage(known, page)) {
            return page;
        }
        Object[] copy = page.clone();
        pages[slot] = copy;
        return copy;
    }

    /// Gives up all pages, which then never change again.
    void clear() {
        while (used > 0) {
            pages[usedSlots[--used]] = null;
        }
    }
}
