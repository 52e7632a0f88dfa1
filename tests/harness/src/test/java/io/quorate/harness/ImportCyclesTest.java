package io.quorate.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Looks for cycles between the packages of each module, in the imports of its main sources. The modules' tests of
/// their architecture read class files. They miss the use of a constant, because javac copies its value.
final class ImportCyclesTest {
    private static final Path CHECKOUT = Path.of("../..");
    private static final Pattern MODULE = Pattern.compile("<module>(.+)</module>");

    /// The groups are the package and the top-level type.
    private static final Pattern IMPORT = Pattern.compile("(?m)^import (?:static )?([a-z0-9.]+)\\.([A-Z]\\w*)");

    @Test
    void packagesDoNotImportEachOther() throws IOException {
        List<Path> modules = MODULE.matcher(Files.readString(CHECKOUT.resolve("pom.xml")))
                .results()
                .map(module -> CHECKOUT.resolve(module.group(1)).resolve("src/main/java"))
                .filter(Files::isDirectory)
                .distinct()
                .toList();

        assertThat(modules).isNotEmpty();
        for (Path sources : modules) {
            assertThat(importsInCycles(sources))
                    .as("imports in %s that form a cycle; move a type so that they go one way", sources)
                    .isEmpty();
        }
    }

    @Test
    void aCycleThroughConstantsIsFound(@TempDir Path sources) throws IOException {
        Map<String, String> files = Map.of(
                "a/A", "import b.B;",
                "b/B", "import static c.C.LIMIT;\nimport java.util.List;",
                "c/C", "import a.A.Nested;",
                "d/D", "import a.A;");
        for (var file : files.entrySet()) {
            Path path = sources.resolve(file.getKey() + ".java");
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }

        assertThat(importsInCycles(sources))
                .containsExactly("a/A.java imports b.B", "b/B.java imports c.C", "c/C.java imports a.A");
    }

    /// One import for each step of a cycle.
    private static List<String> importsInCycles(Path sources) throws IOException {
        Map<Path, Map<Path, String>> imports = imports(sources);
        List<String> found = new ArrayList<>();
        imports.forEach((from, targets) -> targets.forEach((to, example) -> {
            if (reaches(imports, to, from, new HashSet<>())) {
                found.add(example);
            }
        }));
        return found;
    }

    private static boolean reaches(Map<Path, Map<Path, String>> imports, Path from, Path to, Set<Path> visited) {
        return from.equals(to)
                || (visited.add(from)
                        && imports.getOrDefault(from, Map.of()).keySet().stream()
                                .anyMatch(next -> reaches(imports, next, to, visited)));
    }

    /// An example of an import, by the directories of the importing and the imported package. Types of other modules
    /// are left out, since Maven forbids cycles between modules.
    private static Map<Path, Map<Path, String>> imports(Path sources) throws IOException {
        Map<Path, Map<Path, String>> imports = new TreeMap<>();
        try (Stream<Path> all = Files.walk(sources)) {
            for (Path file : all.filter(Files::isRegularFile).sorted().toList()) {
                Path from = file.getParent();
                for (MatchResult type :
                        IMPORT.matcher(Files.readString(file)).results().toList()) {
                    Path to = sources.resolve(type.group(1).replace('.', '/'));
                    if (!to.equals(from) && Files.exists(to.resolve(type.group(2) + ".java"))) {
                        String example = sources.relativize(file) + " imports " + type.group(1) + "." + type.group(2);
                        imports.computeIfAbsent(from, _ -> new TreeMap<>()).putIfAbsent(to, example);
                    }
                }
            }
        }
        return imports;
    }
}
