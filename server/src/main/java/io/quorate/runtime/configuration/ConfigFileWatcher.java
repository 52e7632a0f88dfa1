package io.quorate.runtime.configuration;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reloads the configuration file when it changes. It compares contents, not modification times, because
/// Kubernetes swaps whole directories behind a symbolic link.
public final class ConfigFileWatcher {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigFileWatcher.class);
    private static final int BETWEEN_LOOKS_SECONDS = 5;

    private final Path file;
    private final Consumer<Revision> revised;
    private final String start;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("configuration").daemon().factory());
    private String last;

    /// @param revised receives each valid change, on the watcher's thread
    public ConfigFileWatcher(Path file, Consumer<Revision> revised) {
        this.file = file;
        this.revised = revised;
        try {
            start = text();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot reread " + file, e);
        }
        last = start;
    }

    public void watch() {
        var unused = thread.scheduleWithFixedDelay(
                this::look, BETWEEN_LOOKS_SECONDS, BETWEEN_LOOKS_SECONDS, TimeUnit.SECONDS);
    }

    private String text() throws IOException {
        return Files.readString(file, StandardCharsets.ISO_8859_1);
    }

    void look() {
        try {
            String now = text();
            if (!now.equals(last)) {
                last = now;
                revise(Revision.of(file, start, now, System.getProperties()));
            }
        } catch (InvalidConfigException e) {
            LOG.warn(
                    "{} has changed but is invalid, so the previous settings stay in effect: {}", file, e.getMessage());
        } catch (IOException e) {
            // The file is being replaced or was deleted. Keep the current settings.
            LOG.debug("{} cannot be read: {}", file, e.toString());
        }
    }

    private void revise(Revision revision) {
        revised.accept(revision);
        LOG.info("Reloaded {}; changed since the start: {}", file, revision.changed());
        revision.warnings().forEach(LOG::warn);
        if (!revision.later().isEmpty()) {
            LOG.warn("Changed in {}, effective after a restart: {}", file, revision.later());
        }
    }

    public void stop() {
        thread.shutdownNow();
    }
}
