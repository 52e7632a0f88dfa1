package io.quorate.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@EnabledOnOs(OS.LINUX)
final class FlushFaultsTest {
    @TempDir
    Path directory = Path.of("");

    @BeforeEach
    void needsACompiler() {
        assumeTrue(
                Command.of("bash", "-c", "command -v gcc").in(directory).run().exitCode() == 0);
    }

    /// Starts a program that writes a file and flushes it, and returns when the file is written.
    private Process startFlush(FlushFaults disk) throws IOException {
        Command write = Command.of("dd", "if=/dev/zero", "of=file", "bs=1", "count=1", "conv=fdatasync");
        Process process = disk.launching(write.in(directory)).startWithLog(directory.resolve("log"));
        Eventually.holds("the file is written", () -> Files.size(directory.resolve("file")) == 1);
        return process;
    }

    @Test
    void aFlushEndsOnlyAfterTheDiskResumes() throws Exception {
        try (var disk = new FlushFaults(directory)) {
            disk.hang();
            Process process = startFlush(disk);
            Eventually.stays("the flush hangs", Duration.ofMillis(300), process::isAlive);
            disk.resume();
            assertThat(process.waitFor()).isZero();
        }
    }

    @Test
    void killingAServerWhoseDiskHangsLeavesNoProcess() throws Exception {
        try (var disk = new FlushFaults(directory)) {
            disk.hang();
            Process process = startFlush(disk);
            List<ProcessHandle> children = process.children().toList();
            assertThat(children).hasSize(1);
            process.destroyForcibly();
            // A process that has ended has no command, even if its parent has not collected it yet.
            Eventually.holds(
                    "the child ends", () -> children.getFirst().info().command().isEmpty());
        }
    }
}
