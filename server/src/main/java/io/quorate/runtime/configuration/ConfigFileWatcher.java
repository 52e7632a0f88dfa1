package io.quorate.runtime.configuration;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reloads the configuration file when it changes. It compares contents, not modification times, because
/// Kubernetes swaps whole directories behind a symbolic link.
public final class ConfigFileWatcher {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigFileWatcher.class);

    private final Path file;
    private final Consumer<ConfigReload> onReload;
    private final String start;
    private String last;

    /// @param onReload receives each valid change, on the thread that polls
    public ConfigFileWatcher(Path file, Consumer<ConfigReload> onReload) {
        this.file = file;
        this.onReload = onReload;
        start = ConfigText.reread(file);
        last = start;
    }

    public void poll() {
        try {
            String now = Files.readString(file, StandardCharsets.ISO_8859_1);
            if (!now.equals(last)) {
                last = now;
                reload(ConfigReload.of(file, start, now, System.getProperties()));
            }
        } catch (InvalidConfigException e) {
            LOG.warn(
                    "{} has changed but is invalid, so the previous settings stay in effect: {}", file, e.getMessage());
        } catch (IOException e) {
            // The file is being replaced or was deleted. Keep the current settings.
            LOG.debug("{} cannot be read: {}", file, e.toString());
        }
    }

    private void reload(ConfigReload result) {
        onReload.accept(result);
        LOG.info("Reloaded {}; changed since the start: {}", file, result.changed());
        result.warnings().forEach(LOG::warn);
        if (!result.needRestart().isEmpty()) {
            LOG.warn("Changed in {}, effective after a restart: {}", file, result.needRestart());
        }
    }
}
