package io.quorate.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LogFollowerTest {
    @TempDir
    Path directory;

    @Test
    void linesComeOnceAndWhole() throws IOException {
        Path file = directory.resolve("server.log");
        var log = new LogFollower(file);
        assertThat(log.newLines()).isEmpty();

        Files.writeString(file, "one\ntw");
        assertThat(log.newLines()).containsExactly("one");
        assertThat(log.newLines()).isEmpty();

        Files.writeString(file, "o\n", StandardOpenOption.APPEND);
        assertThat(log.newLines()).containsExactly("two");
        assertThat(log.lastLines(1)).containsExactly("two");
        assertThat(log.lastLines(9)).containsExactly("one", "two");
    }

    @Test
    void aLogThatWasEmptiedIsReadFromItsBeginning() throws IOException {
        Path file = directory.resolve("server.log");
        var log = new LogFollower(file);
        Files.writeString(file, "a long line\nunfini");
        assertThat(log.newLines()).containsExactly("a long line");

        Files.writeString(file, "short\n");
        assertThat(log.newLines()).containsExactly("short");
    }

    @Test
    void electionNewsIsKnownByItsLogger() {
        assertThat(LogFollower.electionMessage(
                        "2026-11-22 10:00:00,000 [myid:1] - INFO  [replica:io.quorate.election] -"
                                + " I vote for 2 - it has the larger id"))
                .contains("I vote for 2 - it has the larger id");
        assertThat(LogFollower.electionMessage("12:00:00.000 INFO i.q.election - I lead"))
                .contains("I lead");
        assertThat(LogFollower.electionMessage("12:00:00.000 INFO io.quorate.runtime - I lead"))
                .isEmpty();
    }
}
