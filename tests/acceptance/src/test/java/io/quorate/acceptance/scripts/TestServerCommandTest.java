package io.quorate.acceptance.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Archive;
import io.quorate.harness.Command;
import org.junit.jupiter.api.Test;

/// `quorate test-server` of the archive.
final class TestServerCommandTest {
    private static String inArchive(String file) {
        return Archive.unpackedOnce().resolve(file).toString();
    }

    @Test
    void theExampleInPythonPasses() {
        Command.Outcome outcome = Command.of("/usr/bin/python3", inArchive("examples/test_session.py"))
                .onTestJdk()
                .run();

        assertThat(outcome.err()).contains("Ran 1 test").endsWith("OK\n");
    }

    @Test
    void aMistakeIsReportedWhereTheConnectStringIsExpected() {
        Command.Outcome outcome = Command.of(inArchive("quorate"), "test-server", "--servers", "9")
                .onTestJdk()
                .run();

        assertThat(outcome.exitCode()).isEqualTo(2);
        assertThat(outcome.out()).startsWith("{\"ok\":false").contains("expected 1 to 7");
    }
}
