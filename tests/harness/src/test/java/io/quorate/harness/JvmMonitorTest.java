package io.quorate.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
final class JvmMonitorTest {
    /// Retains 10 MB and then blocks on its input.
    private static final String PROGRAM = """
            class Waiting {
                static final byte[] KEPT = new byte[10_000_000];

                public static void main(String[] arguments) throws Exception {
                    System.out.println("ready");
                    System.in.read();
                }
            }
            """;

    @Test
    void readsAllocatedBytesAndLiveHeap(@TempDir Path directory) throws Exception {
        Path source = Files.writeString(directory.resolve("Waiting.java"), PROGRAM);
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(), source.toString())
                .start();
        try {
            assertThat(process.inputReader().readLine()).isEqualTo("ready");
            try (JvmMonitor jvmMonitor = JvmMonitor.of(process.toHandle())) {
                assertThat(jvmMonitor.allocatedBytes()).isGreaterThan(10_000_000);
                assertThat(jvmMonitor.liveBytes()).isGreaterThan(10_000_000);
            }
        } finally {
            process.destroyForcibly().waitFor(10, TimeUnit.SECONDS);
        }
    }
}
