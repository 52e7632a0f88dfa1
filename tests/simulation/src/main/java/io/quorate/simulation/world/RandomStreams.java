package io.quorate.simulation.world;

import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// The source of all randomness: one seed, and an independent stream per name. A stream depends only on the
/// seed and its name, so an extra draw from one stream does not change the others.
public record RandomStreams(long seed) {
    public RandomGenerator stream(String name) {
        long mixed = seed;
        for (int i = 0; i < name.length(); i++) {
            mixed = (mixed ^ name.charAt(i)) * 0x9E3779B97F4A7C15L;
            mixed ^= mixed >>> 32;
        }
        return new SplittableRandom(mixed);
    }
}
