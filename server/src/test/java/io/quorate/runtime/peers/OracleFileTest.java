package io.quorate.runtime.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.replica.Event;
import io.quorate.runtime.lifecycle.ShutdownSequence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OracleFileTest {
    @TempDir
    private Path directory = Path.of("");

    private final BlockingQueue<Event> told = new LinkedBlockingQueue<>();

    @Test
    void onlyALeadingOneGrantsPermission() throws Exception {
        assertThat(answer("1")).isTrue();
        assertThat(answer("1\n")).isTrue();
        assertThat(answer("0")).isFalse();
        assertThat(answer("")).isFalse();
        assertThat(answer(" 1")).isFalse();
        assertThat(firstAnswer(directory.resolve("missing"))).isFalse();
        assertThat(firstAnswer(directory)).isFalse();
    }

    @Test
    void fileIsPolledRepeatedly() throws Exception {
        Path file = Files.writeString(directory.resolve("oracle"), "0");
        ShutdownSequence shutdown = new ShutdownSequence();
        try {
            new OracleFile(file, told::add).pollEvery(Duration.ofMillis(1), shutdown);
            String _ = Files.writeString(file, "1").toString();
            while (!(told.take() instanceof Event.OracleRead(boolean mayGoOnAlone, long _) && mayGoOnAlone)) {
                // The file has not been polled since the change.
            }
        } finally {
            shutdown.stop();
        }
    }

    private boolean answer(String content) throws IOException {
        return firstAnswer(Files.writeString(directory.resolve("oracle"), content));
    }

    private boolean firstAnswer(Path file) {
        told.clear();
        ShutdownSequence shutdown = new ShutdownSequence();
        new OracleFile(file, told::add).pollEvery(Duration.ofMinutes(1), shutdown);
        shutdown.stop();
        return told.remove() instanceof Event.OracleRead(boolean mayGoOnAlone, long _) && mayGoOnAlone;
    }
}
