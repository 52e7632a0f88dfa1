package io.quorate.runtime.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Jdk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// Runs in a separate JVM with the server's JVM options.
@Timeout(60)
final class HeapTrimmerTest {
    private static final int GARBAGE_BYTES = 1 << 16;

    static final class Program {
        private Program() {}

        public static void main(String[] arguments) throws IOException, InterruptedException {
            HeapTrimmer trimmer = HeapTrimmer.ofThisJvm();
            if (trimmer == null) {
                System.out.println("none");
                return;
            }
            long sum = 0;
            for (int i = 0; i < 4000; i++) {
                sum += new byte[GARBAGE_BYTES].length;
            }
            long before = residentKilobytes();
            trimmer.trim();
            System.out.println(sum + " " + before + " " + residentKilobytes() + " "
                    + (Runtime.getRuntime().totalMemory() >> 20));
        }

        private static long residentKilobytes() throws IOException {
            return Files.readAllLines(Path.of("/proc/self/status")).stream()
                    .filter(line -> line.startsWith("VmRSS:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                    .sum();
        }
    }

    private static String run(String... options) {
        String[] arguments = Arrays.copyOf(options, options.length + 1);
        arguments[options.length] = Program.class.getName();
        return Jdk.java(arguments).run().succeeded().strip();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void returnsFreeMemoryAndKeepsHeadroom() throws Exception {
        String[] said = run(
                        "-XX:+UseG1GC",
                        "-XX:+ExplicitGCInvokesConcurrent",
                        "-Xmx200m",
                        "-XX:InitialRAMPercentage=80",
                        "-XX:MaxNewSize=64m")
                .split(" ", -1);
        long before = Long.parseLong(said[1]);
        long after = Long.parseLong(said[2]);
        assertThat(before - after).as("kilobytes returned").isGreaterThan(30_000);
        assertThat(said[3]).as("megabytes of the heap").isEqualTo("200");
    }

    @Test
    void isDisabledWhereGcWouldStopTheWorld() throws Exception {
        assertThat(run("-XX:+UseG1GC")).isEqualTo("none");
        assertThat(run("-XX:+UseSerialGC", "-XX:+ExplicitGCInvokesConcurrent")).isEqualTo("none");
    }
}
