package io.quorate.runtime.configuration;

import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;

/// A configuration together with the kinds of its warnings.
///
/// @param warnings the kind of each of {@link ServerConfig#warnings()}, in the same order
public record CheckedConfig(ServerConfig config, Map<String, ConfigWarningKind> warnings) {
    public static CheckedConfig read(Path file, Properties system) throws InvalidConfigException {
        return ConfigReader.readFile(file, system);
    }
}
