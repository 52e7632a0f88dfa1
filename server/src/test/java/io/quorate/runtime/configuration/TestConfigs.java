package io.quorate.runtime.configuration;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/// Configurations from text or from pairs of keys and values.
public final class TestConfigs {
    private TestConfigs() {}

    /// Writes a zoo.cfg into `directory`, which is also its `dataDir`, and reads it.
    public static ServerConfig read(Path directory, String lines, Properties system)
            throws IOException, InvalidConfigException {
        return ConfigReader.read(List.of(write(directory, lines).toString()), system);
    }

    public static Path write(Path directory, String lines) throws IOException {
        return Files.writeString(directory.resolve("zoo.cfg"), "dataDir=" + directory + "\n" + lines);
    }

    static ConfigValues values(String... pairs) {
        Map<String, String> file = new HashMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            file.put(pairs[i], pairs[i + 1]);
        }
        return new ConfigValues(file, new Properties());
    }
}
