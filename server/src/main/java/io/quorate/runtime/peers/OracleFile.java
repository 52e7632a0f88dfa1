package io.quorate.runtime.peers;

import io.quorate.replica.Event;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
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
    private final Consumer<Event> told;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("oracle").factory());
    private boolean readable = true;

    /// @param told receives each result; must not block
    public OracleFile(Path file, Consumer<Event> told) {
        this.file = file;
        this.told = told;
    }

    /// Reads the file once before it returns, so that the replica has a result before its first decision.
    public void askEvery(long millis) {
        ask();
        var unused = thread.scheduleWithFixedDelay(this::ask, millis, millis, TimeUnit.MILLISECONDS);
    }

    private void ask() {
        // Take the time first, so that the result is at least as recent as its timestamp.
        long askedAtNanos = System.nanoTime();
        told.accept(new Event.OracleSpoke(mayGoOnAlone(), askedAtNanos));
    }

    private boolean mayGoOnAlone() {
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

    public void stop() {
        thread.shutdownNow();
    }
}
