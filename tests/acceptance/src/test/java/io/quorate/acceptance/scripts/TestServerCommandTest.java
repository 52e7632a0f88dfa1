package io.quorate.acceptance.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Archive;
import io.quorate.harness.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `quorate test-server` of the archive.
final class TestServerCommandTest {
    private static String inArchive(String file) {
        return Archive.unpackedOnce().resolve(file).toString();
    }

    @Test
    void theExampleInPythonPasses() {
        Command.Outcome outcome = Command.of(
                        "/usr/bin/python3", "-B", inArchive("examples/test_session.py"), "-p", "no:cacheprovider")
                .onTestJdk()
                .run();

        assertThat(outcome.succeeded()).contains(" 1 passed");
    }

    @Test
    void aCopyOfThePytestFixturesWorksInAnotherProject(@TempDir Path folder) throws IOException {
        Path tests = Files.createDirectory(folder.resolve("tests"));
        Files.copy(Path.of(inArchive("examples/quorate_pytest.py")), tests.resolve("conftest.py"));
        Files.copy(
                Archive.CHECKOUT.resolve("tests/acceptance/src/test/resources/pytest_fixtures.py"),
                tests.resolve("test_fixtures.py"));

        Command.Outcome outcome = Command.of("/usr/bin/python3", "-m", "pytest")
                .in(folder)
                .with("QUORATE", inArchive("quorate"))
                .onTestJdk()
                .run();

        assertThat(outcome.succeeded()).contains(" 4 passed");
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
