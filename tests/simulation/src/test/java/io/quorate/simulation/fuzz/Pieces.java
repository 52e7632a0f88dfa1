package io.quorate.simulation.fuzz;

import io.quorate.simulation.world.RandomStreams;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

/// Splits an input at random positions, as a network may. The same input is always split in the same way.
final class Pieces {
    private static final int MAX_SHORT_PIECE = 7;
    private static final int MAX_LONG_PIECE = 700;

    private Pieces() {}

    /// The lengths of the pieces. A piece may be a single byte.
    static List<Integer> of(byte[] input) {
        RandomGenerator random = new RandomStreams(Arrays.hashCode(input)).stream("pieces");
        List<Integer> lengths = new ArrayList<>();
        for (int left = input.length; left > 0; left -= lengths.getLast()) {
            int longest = random.nextInt(4) == 0 ? MAX_LONG_PIECE : MAX_SHORT_PIECE;
            lengths.add(Math.min(left, 1 + random.nextInt(longest)));
        }
        return lengths;
    }
}
