package io.quorate.simulation.fuzz;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The stored inputs, by target and name.
final class Corpus {
    private Corpus() {}

    /// Sorted by name, because the order of a directory listing is undefined.
    static SortedMap<String, byte[]> of(Target target) throws IOException {
        SortedMap<String, byte[]> inputs = new TreeMap<>();
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/fuzz", target.targetName()))) {
            for (Path file : files.toList()) {
                inputs.put(String.valueOf(file.getFileName()), Files.readAllBytes(file));
            }
        }
        return inputs;
    }
}
