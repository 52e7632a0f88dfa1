package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs the text files in `src/test/resources/scenarios` against real replicas.
///
/// A line is blank, a `#` comment, or one of the {@link ScenarioCommands}. If a command is followed by `----`, the
/// lines up to the next blank line are its expected output. Other commands run quietly.
///
/// `-Dscenarios.write=true` rewrites the expected output. Read the diff afterwards: the comments must still be true.
final class ScenariosTest {
    private static final Path DIRECTORY = Path.of("src/test/resources/scenarios");
    private static final String SEPARATOR = "----";

    static List<String> scenarios() throws IOException {
        try (Stream<Path> files = Files.list(DIRECTORY)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".txt"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("scenarios")
    void serversSendTheExpectedMessages(String name) throws IOException {
        Path file = DIRECTORY.resolve(name);
        List<String> expected = Files.readAllLines(file);
        List<String> actual = run(expected);
        if (Boolean.getBoolean("scenarios.write")) {
            Files.writeString(file, String.join("\n", actual) + "\n");
        } else {
            assertThat(String.join("\n", actual))
                    .as("%s; if the change is intended, -Dscenarios.write=true rewrites the file", file)
                    .withFailMessage(() -> firstDifference(expected, actual))
                    .isEqualTo(String.join("\n", expected));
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
