package io.quorate.test.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The projects in `examples`, built against the installed artifacts. Each variant is a module of one Maven build.
final class ExamplesTest {

    private static final Path JAVA = Path.of(System.getProperty("java.home"));
    private static final boolean LONG = Boolean.getBoolean("tests.long");

    private static final List<Integer> RELEASES = LONG ? List.of(17, 21, 25) : List.of(17);

    private static String log;

    @BeforeAll
    static void build(@TempDir Path folder) throws Exception {
        var modules = new ArrayList<String>();
        for (int release : RELEASES) {
            Optional<Path> home = Programs.installedJava(release);
            if (home.isPresent()) {
                String jvm = "<jvm>" + home.get().resolve("bin/java") + "</jvm>";
                modules.add(copy("junit", folder.resolve("java-" + release), "<project.build.sourceEncoding>", jvm));
            }
        }
        String skip = "<skipTests>true</skipTests>";
        modules.add(copy("testcontainers", folder.resolve("container"), "<project.build.sourceEncoding>", skip));
        if (LONG) {
            String active = "<activation><activeByDefault>true</activeByDefault></activation>";
            modules.add(copy("spring-boot", folder.resolve("boot-3"), "<id>boot-3</id>", active));
            modules.add(copy("spring-boot", folder.resolve("boot-4"), "<id>boot-3</id>", ""));
        }
        Files.writeString(folder.resolve("pom.xml"), """
                <project>
                  <modelVersion>4.0.0</modelVersion>
                  <groupId>com.example</groupId>
                  <artifactId>all</artifactId>
                  <version>1</version>
                  <packaging>pom</packaging>
                  <modules>%s</modules>
                </project>
                """.formatted(String.join("", modules)));
        log = Programs.run(folder, Maven.command(JAVA, "test"));
    }

    @ParameterizedTest
    @FieldSource("RELEASES")
    void aPlainProjectOnJava(int release) throws IOException {
        assumeTrue(Programs.installedJava(release).isPresent(), () -> "No Java " + release + " in " + JAVA.getParent());
        assertThat(logOf("java-" + release)).contains("Tests run: 3, Failures: 0");
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    @Tag("long")
    void springBoot(int version) {
        assertThat(logOf("boot-" + version)).contains("(v" + version + ".", "Tests run: 2, Failures: 0");
    }

    /// It is not run: a build has no image.
    @Test
    void theTestcontainersExampleCompilesAndNamesThisVersion() throws IOException {
        assertThat(logOf("container")).contains("Compiling 1 source file");
        String source =
                Files.readString(Path.of("../../examples/testcontainers/src/test/java/example/ContainerTest.java"));
        String version = source.replaceFirst("(?s).*\"quorate:([^\"]+).*", "$1");
        assertThat(Maven.INSTALLED.resolve("quorate-test").resolve(version)).isDirectory();
    }

    @Test
    void theServersClassesAreNotOnTheClassPath() throws IOException {
        try (Stream<Path> files = Files.walk(Maven.INSTALLED.resolve("quorate-test-server"));
                var jar = new JarFile(files.filter(file -> file.toString().matches(".*\\d\\.jar"))
                        .findFirst()
                        .orElseThrow()
                        .toFile())) {
            assertThat(jar.stream().map(JarEntry::getName))
                    .contains("META-INF/LICENSE", "META-INF/NOTICE")
                    .allMatch(name ->
                            name.matches("META-INF/(|MANIFEST.MF|LICENSE|NOTICE|(maven|quorate-test-server)/.*)"));
        }
        assertThatThrownBy(() -> Class.forName("io.quorate.tree.Tree")).isInstanceOf(ClassNotFoundException.class);
    }

    private static String logOf(String module) {
        return Stream.of(log.split("-< com.example:", -1))
                .filter(section -> section.startsWith(module + " >"))
                .findFirst()
                .orElseThrow(() -> new AssertionError(module + " was not built:\n" + log));
    }

    /// Copies an example, names it after its folder, and inserts `addition` into its pom before `anchor`.
    ///
    /// @return its entry in the list of modules
    private static String copy(String example, Path module, String anchor, String addition) throws IOException {
        Path project = Path.of("../../examples", example);
        String pom = Files.readString(project.resolve("pom.xml"));
        String name = module.getFileName().toString();
        assertThat(pom).containsOnlyOnce(anchor);
        Files.writeString(
                Files.createDirectory(module).resolve("pom.xml"),
                pom.replace(example + "-example", name).replace(anchor, addition + anchor));
        try (Stream<Path> sources = Files.walk(project.resolve("src"))) {
            for (Path file : sources.toList()) {
                Files.copy(file, module.resolve(project.relativize(file)));
            }
        }
        return "<module>" + name + "</module>";
    }
}
