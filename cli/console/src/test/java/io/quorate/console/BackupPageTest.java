package io.quorate.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.runtime.configuration.ConfigReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BackupPageTest {
    @Test
    void theCommandToCopyIsQuoted(@TempDir Path directory) throws Exception {
        Files.createDirectory(directory.resolve("version-2"));
        Files.writeString(directory.resolve("myid"), "1");
        Path file = Files.writeString(directory.resolve("my zoo.cfg"), """
                dataDir=%s
                clientPort=0
                initLimit=5
                syncLimit=2
                server.1=127.0.0.1:2888:3888
                server.2=127.0.0.1:2889:3889
                server.3=127.0.0.1:2890:3890
                """.formatted(directory));

        var page = new BackupPage(ConfigReader.read(List.of(file.toString()), new Properties()), 0);

        assertThat(page.fields().values().get("command")).isEqualTo("bin/quorate backup DIR --config '" + file + "'");
    }
}
