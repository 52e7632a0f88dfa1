package io.quorate.simulation.fuzz;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// Generates the valid inputs of the corpus: for each target, bytes that real servers and clients send or
/// store. Uses ZooKeeper's own classes where possible. The output is deterministic.
final class Seeds {
    /// The file name prefix of these inputs.
    static final String PREFIX = "seed-";

    private final SortedMap<String, byte[]> inputs = new TreeMap<>();

    private Seeds() {}

    static SortedMap<String, byte[]> of(Target target) throws Exception {
        Seeds seeds = new Seeds();
        target.addSeedsTo(seeds);
        return seeds.inputs;
    }

    void add(String name, byte[] input) {
        if (inputs.put(PREFIX + name, input) != null) {
            throw new IllegalArgumentException("there are two seeds called " + name);
        }
    }

    /// Writes all seed inputs below the directory given as the first argument.
    public static void main(String[] arguments) throws Exception {
        for (Target target : Target.values()) {
            Path directory = Path.of(arguments[0]).resolve(target.targetName());
            Files.createDirectories(directory);
            for (Map.Entry<String, byte[]> seed : of(target).entrySet()) {
                Files.write(directory.resolve(seed.getKey()), seed.getValue());
            }
        }
    }
}
