package io.quorate.benchmark.floor;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FlushedLogTest {
    @Test
    void writesEachAppendWholeAndInOrder(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("log");
        String large = "0123456789".repeat(500_000);
        try (var log = new FlushedLog(file)) {
            log.append(ByteBuffer.wrap(large.getBytes(ISO_8859_1)));
            log.append(ByteBuffer.wrap("end".getBytes(ISO_8859_1)));
        }
        try (var in = Files.newInputStream(file)) {
            String text = new String(in.readNBytes(2 * large.length()), ISO_8859_1);
            assertThat(text.startsWith(large)).as("the first append is whole").isTrue();
            assertThat(text.indexOf("end")).isGreaterThanOrEqualTo(large.length());
        }
    }
}
