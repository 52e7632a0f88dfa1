package io.quorate;

import java.util.stream.IntStream;

/// The check runs some variants of a sweep, and the long check all.
public final class Variants {
    public static final boolean ALL = Boolean.getBoolean("tests.long");

    /// The distance between two flipped bits. With 7, every byte and every position in a byte has a turn.
    public static final int BIT_STEP = ALL ? 1 : 7;

    private Variants() {}

    /// The numbers from 1 to `last`; in the short check only one, which changes with `turn`.
    public static int[] upTo(int last, int turn) {
        return ALL ? IntStream.rangeClosed(1, last).toArray() : new int[] {1 + turn % last};
    }
}
