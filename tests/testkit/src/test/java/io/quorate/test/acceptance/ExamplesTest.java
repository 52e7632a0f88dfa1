package io.quorate.test.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The projects in `examples`, built by Maven against the installed artifacts.
final class ExamplesTest {
    private static final Path JAVA = Path.of(System.getProperty("java.home"));

    @ParameterizedTest
    @ValueSource(ints = {17, 21, 25})
    void aPlainProjectOnJava(int release, @TempDir Path folder) throws Exception {
        Optional<Path> home = installed(release);
        assumeTrue(home.isPresent(), () -> "No Java " + release + " in " + JAVA.getParent());

        assertThat(test("junit", folder, "-Djvm=" + home.orElseThrow().resolve("bin/java")))
                .contains("Tests run: 3, Failures: 0");
    }

    @Test
    void springBoot3(@TempDir Path folder) throws Exception {
        assertThat(test("spring-boot", folder, "-Pboot-3")).contains("(v3.", "Tests run: 2, Failures: 0");
    }

    @Test
    void springBoot4(@TempDir Path folder) throws Exception {
        assertThat(test("spring-boot", folder)).contains("(v4.", "Tests run: 2, Failures: 0");
    }

    @Test
    void theServersClassesAreSeenByNobodyElse() throws IOException {
        Path jars = Path.of(System.getProperty("examples.repository"), "io/quorate/quorate-test-server");
        try (Stream<Path> files = Files.walk(jars);
                var jar = new JarFile(files.filter(file -> file.toString().matches(".*\\d\\.jar"))
                        .findFirst()
                        .orElseThrow()
                        .toFile())) {
            assertThat(jar.stream().map(JarEntry::getName))
                    .allMatch(name -> name.matches("META-INF/(|MANIFEST.MF|(maven|quorate-test-server)/.*)"));
        }
        assertThatThrownBy(() -> Class.forName("io.quorate.tree.Tree")).isInstanceOf(ClassNotFoundException.class);
    }

    private static Optional<Path> installed(int release) throws IOException {
        try (DirectoryStream<Path> homes = Files.newDirectoryStream(JAVA.resolve(".."))) {
            for (Path home : homes) {
                Path file = home.resolve("release");
                if (Files.exists(file) && Files.readString(file).contains("JAVA_VERSION=\"" + release)) {
                    return Optional.of(home.normalize());
                }
            }
        }
        return Optional.empty();
    }

    private static String test(String example, Path folder, String... options) throws Exception {
        Path project = Path.of("../../examples", example);
        try (Stream<Path> sources = Files.walk(project.resolve("src"))) {
            for (Path file : Stream.concat(sources, Stream.of(project.resolve("pom.xml")))
                    .toList()) {
                Files.copy(file, folder.resolve(project.relativize(file)));
            }
        }
        var command = new ArrayList<>(List.of(
                System.getProperty("examples.maven"),
                "-B",
                "-ntp",
                "-Dmaven.repo.local=" + System.getProperty("examples.repository"),
                "-DargLine=-XX:TieredStopAtLevel=1",
                "test"));
        command.addAll(List.of(options));
        var maven = new ProcessBuilder(command);
        maven.environment().put("JAVA_HOME", JAVA.toString());
        maven.environment().merge("MAVEN_OPTS", " -XX:TieredStopAtLevel=1", String::concat);
        return Programs.run(folder, maven);
    }
}
