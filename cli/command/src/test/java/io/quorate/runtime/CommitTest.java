package io.quorate.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.harness.Command;
import java.nio.file.Path;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CommitTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0123456789ab       | $Format:%H$                              | 0123456789ab
            0123456789ab-dirty | $Format:%H$                              | 0123456789ab-dirty
            ''                 | fedcba9876543210fedcba9876543210fedcba98 | fedcba987654
            ''                 | $Format:%H$                              | unknown
            ${git.commit}      | $Format:%H$                              | unknown
            """)
    void comesFromTheCheckoutOrTheArchive(String checkout, String archive, String name) {
        Properties properties = new Properties();
        properties.setProperty("checkout", checkout);
        properties.setProperty("archive", archive);

        assertThat(Commit.of(properties)).isEqualTo(name);
    }

    /// Also if that commit has not changed the server.
    @Test
    void theVersionLineHasTheTimeOfThisCommit() {
        String commit = Commit.current().replace("-dirty", "");
        Command.Outcome time = Command.of(
                        "bash", "-c", "test -e ../../../.git && git log -1 --no-show-signature --format=%ct $0", commit)
                .in(Path.of("target"))
                .run();
        String seconds = Long.toString(Version.current().builtAt().getEpochSecond());
        // Without the repository, the time is the one that the server was built with.
        assertThat(seconds).matches(time.exitCode() == 0 ? time.out().strip() : "\\d+");
    }

    /// Scripts read the words before it by their position.
    @Test
    void endsTheLineOfQuorateVersion() {
        assertThat(new RootCommand.VersionText().getVersion()[0])
                .matches("Quorate [\\d.]+, compatible with ZooKeeper [\\d.]+, on Java \\S+ \\(commit \\S+\\)");
    }
}
