package io.quorate.storage.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.storage.RealDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A server has run with the directories `data` and `log`.
final class LogLocationTest {
    @TempDir
    Path root;

    @BeforeEach
    void run() throws IOException {
        create("data/version-2/snapshot.0");
        create("log/version-2/log.1");
        withLogIn("log").record();
    }

    private void create(String file) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.createFile(root.resolve(file));
    }

    private void move(String from, String to) throws IOException {
        Files.move(root.resolve(from), root.resolve(to));
    }

    private LogLocation withLogIn(String directory) {
        return new LogLocation(new RealDisk(), root.resolve("data"), root.resolve(directory));
    }

    @ParameterizedTest
    @ValueSource(strings = {"data", "new", "prepared"})
    void logThatIsLeftBehindIsNamed(String dataLogDir) throws IOException {
        Files.createDirectories(root.resolve("prepared/version-2"));
        assertThatThrownBy(() -> withLogIn(dataLogDir).check(false))
                .hasMessageContainingAll("it was in " + root.resolve("log"), "correct dataLogDir");
    }

    @ParameterizedTest
    @ValueSource(strings = {"data", "log", "new"})
    void logThatIsGoneIsMissingUntilTheOperatorConfirmsIt(String dataLogDir) throws IOException {
        move("log", "unmounted");
        assertThatThrownBy(() -> withLogIn(dataLogDir).check(false)).hasMessageContaining("the txn log is missing");
        create("data/initialize");
        assertThat(withLogIn(dataLogDir).findMissing(false)).isNull();
    }

    @Test
    void logMayMoveToAnotherDiskAndToTheSnapshots() throws IOException {
        move("log", "new");
        assertThat(withLogIn("new").findMissing(false)).isNull();
        move("new/version-2/log.1", "data/version-2/log.1");
        assertThat(withLogIn("data").findMissing(false)).isNull();
        withLogIn("data").record();
        assertThat(root.resolve("data/version-2/logLocation")).doesNotExist();
    }

    @Test
    void logWithoutTxnsNeedNotMove() throws IOException {
        Files.delete(root.resolve("log/version-2/log.1"));
        assertThat(withLogIn("log").findMissing(false)).isNull();
        assertThat(withLogIn("new").findMissing(false)).isNull();
        move("log", "new");
        assertThat(withLogIn("new").findMissing(false)).isNull();
    }

    @Test
    void serverWithoutSnapshotsStartsAfresh() throws IOException {
        move("log", "aside");
        Files.delete(root.resolve("data/version-2/snapshot.0"));
        assertThat(withLogIn("log").findMissing(false)).isNull();
    }

    @Test
    void damagedFileIsWrittenAgain() throws IOException {
        Path file = Files.write(root.resolve("data/version-2/logLocation"), new byte[20]);
        withLogIn("log").check(false);
        withLogIn("log").record();
        assertThat(file).hasContent(root.resolve("log/version-2").toString());
    }
}
