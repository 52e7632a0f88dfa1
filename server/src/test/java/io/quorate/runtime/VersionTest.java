package io.quorate.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.harness.Command;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class VersionTest {
    @Test
    void beginsWithTheReleaseOfZooKeeperThatToolsLookFor() {
        assertThat(Version.current().line())
                .matches("3\\.9\\.6-quorate-\\d+\\.\\d+\\.\\d+\\S*, built on \\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d UTC");
    }

    @Test
    void theBuildHasTheTimeOfItsCommit() throws IOException {
        Properties source = new Properties();
        source.load(
                new StringReader(Files.readString(Path.of("src/main/resources/io/quorate/runtime/build.properties"))));
        String archived = source.getProperty("archive", "");
        Instant builtAt = Version.current().builtAt();
        String seconds = Long.toString(builtAt.getEpochSecond());
        if (!archived.startsWith("$Format")) {
            assertThat(seconds).isEqualTo(archived);
        } else if (Files.exists(Path.of("../.git"))) {
            // Not only the last commit: there may be new ones since the build.
            Command log = Command.of(
                    "git",
                    "log",
                    "--no-show-signature",
                    "--max-count=50",
                    "--format=%ct",
                    "--",
                    ":/pom.xml",
                    ":/core",
                    ":/sasl",
                    ":/server");
            assertThat(log.in(Path.of("target")).run().succeeded().lines()).contains(seconds);
        } else {
            assertThat(builtAt).hasToString("1980-02-01T00:00:00Z");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "1700000000, 1800000000, 1980-02-01T00:00:00Z, 2023-11-14 22:13",
        "$Format:%ct$, 1800000000, 1980-02-01T00:00:00Z, 2027-01-15 08:00",
        "$Format:%ct$, '', 1980-02-01T00:00:00Z, 1980-02-01 00:00",
        "$Format:%ct$, ${git.time}, 1700000000, 2023-11-14 22:13"
    })
    void theTimeComesFromTheArchiveOrTheCheckoutOrMaven(String archive, String checkout, String time, String shown) {
        Properties build = new Properties();
        build.putAll(Map.of("version", "1.2.3", "archive", archive, "checkout", checkout, "time", time));
        assertThat(Version.of(build).line()).endsWith("1.2.3, built on " + shown + " UTC");
    }
}
