package io.quorate.runtime.peers;

import io.quorate.replica.Event;
import io.quorate.runtime.lifecycle.BackgroundTimer;
import io.quorate.runtime.lifecycle.ShutdownSequence;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Polls the oracle file of an ensemble of two. If its first character is `1`, this server may continue without
/// the other one. Any other content, or a missing file, forbids that.
///
/// The file may be on a slow file system, so a separate thread reads it.
public final class OracleFile {
    private static final Logger LOG = LoggerFactory.getLogger(OracleFile.class);

    private final Path file;
    private final Consumer<Event> listener;
    private boolean readable = true;

    /// @param listener receives each result; must not block
    public OracleFile(Path file, Consumer<Event> listener) {
        this.file = file;
        this.listener = listener;
    }

    /// Reads the file once before it returns, so that the replica has a result before its first decision.
    public void pollEvery(Duration interval, ShutdownSequence shutdown) {
        poll();
        new BackgroundTimer("oracle", shutdown).repeat(interval, this::poll);
    }

    private void poll() {
        // Take the time first, so that the result is at least as recent as its timestamp.
        long polledAtNanos = System.nanoTime();
        listener.accept(new Event.OracleRead(mayContinueAlone(), polledAtNanos));
    }

    private boolean mayContinueAlone() {
        try (InputStream answer = Files.newInputStream(file)) {
            boolean permitted = answer.read() == '1';
            readable = true;
            return permitted;
        } catch (IOException e) {
            if (readable) {
                LOG.warn(
                        "Cannot read the oracle file, so this server will not continue without the other one: {}",
                        e.toString());
            }
            readable = false;
            return false;
        }
    }
}
