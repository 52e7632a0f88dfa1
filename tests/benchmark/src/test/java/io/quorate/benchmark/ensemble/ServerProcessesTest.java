package io.quorate.benchmark.ensemble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.harness.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
final class ServerProcessesTest {
    @TempDir
    Path temporary = Path.of("");

    @Test
    void closingEndsProcessesRemovesFilesAndAllowsNoMore() throws Exception {
        Path directory = temporary.resolve("run");
        var processes = new ServerProcesses(directory, 20_000, 20_099);
        Command endless = Command.of("sleep", "600");
        Path log = temporary.resolve("log");
        Process process = processes.start(endless, log);
        Files.writeString(Files.createDirectories(directory.resolve("a/b")).resolve("file"), "text");
        processes.close();
        assertThat(process.isAlive()).isFalse();
        assertThat(directory).doesNotExist();
        assertThatThrownBy(() -> processes.start(endless, log)).isInstanceOf(IOException.class);
        processes.close();
    }
}
