package io.quorate.acceptance.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Javac;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.harness.Command.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Programs, configurations and scripts that were written for earlier releases.
final class ReleasedProgramTest extends OnTestbed {
    private static final String RELEASES = "io.quorate.acceptance.released.Release#all";
    private static final String SOME_RELEASES = "io.quorate.acceptance.released.Release#oldestAndNewest";

    /// Each command is asked once for all releases.
    private static final Map<List<String>, String> HELP = new ConcurrentHashMap<>();

    @ParameterizedTest
    @MethodSource(SOME_RELEASES)
    void compiledProgramsRun(Release release) throws IOException {
        Path report = testbed.directory().resolve("report");
        Outcome outcome = release.program(
                        "Application", release.file("application.cfg").toString(), report.toString())
                .in(testbed.directory())
                .run();
        assertThat(outcome.exitCode()).as(outcome.toString()).isZero();
        assertThat(report).hasSameTextualContentAs(release.file("application.txt"));
    }

    @ParameterizedTest
    @MethodSource(SOME_RELEASES)
    void settingsMeanTheSame(Release release) throws IOException {
        String settings = release.program(
                        "Settings", release.file("settings.txt").toString())
                .in(testbed.directory())
                .run()
                .succeeded();
        release.expect("settings.txt", settings, testbed.directory());
    }

    @ParameterizedTest
    @MethodSource(RELEASES)
    void commandsTakeTheSameOptions(Release release) throws IOException {
        List<Options> all = release.options("quorate");
        List<String> missing = all.parallelStream()
                .flatMap(command -> command.missingIn(explained(command)).stream())
                .toList();
        assertThat(all).isNotEmpty();
        assertThat(missing).isEmpty();
    }

    /// Services and runbooks name them.
    @ParameterizedTest
    @MethodSource(RELEASES)
    void scriptsSettingsAndJarsAreWhereTheyWere(Release release) throws IOException {
        Path home = Archive.unpackedOnce();
        try (Stream<Path> files = Files.walk(home, 2)) {
            release.expectKept(
                    release.lines("files.txt"),
                    files.filter(Files::isRegularFile)
                            .map(file -> home.relativize(file).toString().replaceFirst("-\\d+(\\.\\d+)+", "-VERSION"))
                            .toList());
        }
    }

    /// The manual of 0.1.0 names this jar.
    @Test
    void aSchemeCompilesAgainstTheFormerJarOfTheCore() throws IOException {
        Path jar;
        try (var found = Files.newDirectoryStream(Archive.unpackedOnce().resolve("lib"), "core-*.jar")) {
            jar = found.iterator().next();
        }
        Path source = Release.QUERIES.folder().resolve("WatchwordScheme.java");

        Javac.compile("-d", testbed.directory(), "-cp", jar, source);
        // A copy would put its classes on `lib/*` twice.
        assertThat(jar.toRealPath()).hasFileName("quorate-" + jar.getFileName());
    }

    private String explained(Options command) {
        return HELP.computeIfAbsent(
                command.words(), words -> testbed.quorate(words, "--help").succeeded());
    }
}
