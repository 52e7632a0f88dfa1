package io.quorate.runtime.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A new release is unpacked, and gets the sample's `dataDir`.
final class SampleDataDirTest {
    @TempDir
    Path root;

    private Path config() {
        return root.resolve("quorate-0.8.0/conf/zoo.cfg");
    }

    private Path data() {
        return root.resolve("quorate-0.8.0/data");
    }

    @BeforeEach
    void install() throws IOException {
        root = root.toRealPath();
        Files.createDirectories(config().getParent());
        Files.writeString(config(), "dataDir=${configDir}/../data\n");
    }

    private Path filesWithALog(String dataDir) throws IOException {
        Path files = Files.createDirectories(root.resolve(dataDir).resolve("version-2"));
        Files.createFile(files.resolve("log.1"));
        return files;
    }

    private Optional<String> refusal() {
        return SampleDataDir.findDataLeftBehind(config(), data(), root.resolve("former"));
    }

    @Test
    void theDataIsBesideTheConfigurationHoweverThatIsNamed() throws Exception {
        Path link = Files.createSymbolicLink(root.resolve("link"), config().getParent());
        ConfigText text = ConfigText.read(link.resolve("zoo.cfg"));
        assertThat(text.entries()).containsEntry("dataDir", data().toString());
        assertThat(text.warnings()).isEmpty();
        assertThat(refusal()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"former", "quorate-0.7.0/data"})
    void earlierDataStopsTheFirstStartUntilTheOperatorChooses(String earlier) throws IOException {
        Path old = filesWithALog(earlier);
        assertThat(refusal().orElseThrow())
                .contains("mv " + old + " " + data() + "`", "`mkdir -p " + data().resolve("version-2") + "`");
        Files.createDirectories(data().resolve("version-2"));
        assertThat(refusal()).isEmpty();
    }

    @Test
    void aDirectoryThatTheOperatorHasNamedIsNotQuestioned() throws IOException {
        Path _ = filesWithALog("former");
        Files.writeString(config(), "dataDir=" + data() + "\n");
        assertThat(refusal()).isEmpty();
    }
}
