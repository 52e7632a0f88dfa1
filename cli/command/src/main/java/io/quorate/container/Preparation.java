package io.quorate.container;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Writes the files of a server, and checks that it may start.
///
/// @param argument the configuration that the container's arguments name
record Preparation(
        Container container, Dialect dialect, @Nullable String argument) {
    /// Returns the variables to set for `zkServer.sh`.
    Map<String, String> run() throws IOException {
        Layout layout = dialect.layout();
        var config = new ConfigFile(container, argument == null ? layout.config() : argument);
        var placement = new LogPlacement(container, layout);
        String logs = null;
        // Confluent's image replaces any file.
        if (argument == null && (dialect instanceof ConfluentDialect || !config.isProvided())) {
            logs = placement.directory();
            config.write(keys(layout.data(), logs));
        } else if (!(dialect instanceof OwnDialect) && config.isEdited()) {
            container.warn(config.path() + " has been edited, so it no longer follows the variables.");
        }
        var guards = new StartGuards(container, dialect, config.path(), config.read());
        guards.check();
        if (logs != null) {
            placement.remember(logs);
        }
        List<String> ignored = new Dialects(container).ignoredBy(dialect);
        if (!ignored.isEmpty()) {
            container.warn("Variables of other images are ignored: " + String.join(", ", ignored) + ".");
        }
        var launch = new Launch();
        launch.export("QUORATE_CONFIG", config.path());
        if (!(dialect instanceof OwnDialect)) {
            replaceImage(layout, launch);
        }
        dialect.prepare(guards.data(), launch);
        return launch.environment(dialect.variables());
    }

    private Map<String, String> keys(String data, String logs) {
        Map<String, String> keys = new LinkedHashMap<>();
        keys.put("dataDir", data);
        if (!logs.equals(data)) {
            keys.put("dataLogDir", logs);
        }
        keys.putAll(dialect.keys());
        return keys;
    }

    private void replaceImage(Layout layout, Launch launch) {
        Path config = Path.of(layout.config());
        launch.export("ZOOCFGDIR", String.valueOf(config.getParent()));
        launch.export("ZOOCFG", String.valueOf(config.getFileName()));
        launch.export("ZOO_LOG_DIR", layout.messages());
        // The dialect decides what a differing `myid` means.
        launch.export("ZOO_MY_ID", "");
        launch.addOptions("-Dquorate.dialect=" + dialect.name());
        // Users of these images publish the HTTP port, and do not expect it to show their znodes.
        launch.addOptions("-Dio.quorate.console=false");
        // The user's options were written for Java 8 to 17.
        launch.addOptions("-XX:+IgnoreUnrecognizedVMOptions");
        // Limits the default heap on a large machine to the 32 GB that the AOT cache is made for.
        launch.addOptions("-XX:+UseCompressedOops");
    }
}
