package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Runs a text file against real replicas.
///
/// A line is blank, a `#` comment, or one of the {@link ScenarioCommands}. If a command is followed by `----`, the
/// lines up to the next blank line are its expected output. Other commands run quietly.
final class ScenarioFile {
    private static final String SEPARATOR = "----";

    private ScenarioFile() {}

    /// The text files in a directory of `src/test/resources`.
    static List<Path> in(String directory) throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/test/resources", directory))) {
            return files.filter(file -> file.toString().endsWith(".txt"))
                    .sorted()
                    .toList();
        }
    }

    /// Compares the output with the expected one, or rewrites the file if the property is set.
    static void check(Path file, String writeProperty) throws IOException {
        List<String> expected = Files.readAllLines(file);
        List<String> actual = run(expected);
        if (Boolean.getBoolean(writeProperty)) {
            Files.writeString(file, String.join("\n", actual) + "\n");
        } else {
            assertThat(actual)
                    .as("%s; if the change is intended, -D%s=true rewrites the file", file, writeProperty)
                    .withFailMessage(() -> firstDifference(expected, actual))
                    .isEqualTo(expected);
        }
    }

    /// Returns the scenario with the actual output in place of the expected output.
    private static List<String> run(List<String> scenario) {
        ScenarioCommands commands = new ScenarioCommands();
        List<String> result = new ArrayList<>();
        ArrayDeque<String> remaining = new ArrayDeque<>(scenario);
        while (!remaining.isEmpty()) {
            String line = remaining.remove();
            result.add(line);
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            List<String> output = commands.run(line);
            if (SEPARATOR.equals(remaining.peek())) {
                while (!remaining.isEmpty() && !remaining.element().isBlank()) {
                    remaining.remove();
                }
                result.add(SEPARATOR);
                result.addAll(output.isEmpty() ? List.of("(nothing)") : output);
            }
        }
        return result;
    }

    private static String firstDifference(List<String> expected, List<String> actual) {
        int same = 0;
        while (same < Math.min(expected.size(), actual.size())
                && expected.get(same).equals(actual.get(same))) {
            same++;
        }
        return "\nexpected from line %d on:\n%s\n\nbut was:\n%s"
                .formatted(same + 1, excerpt(expected, same), excerpt(actual, same));
    }

    private static String excerpt(List<String> lines, int from) {
        return String.join("\n", lines.subList(from, Math.min(lines.size(), from + 8)));
    }
}
