package io.quorate.storage.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.sun.management.ThreadMXBean;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.xerial.snappy.SnappyInputStream;
import org.xerial.snappy.SnappyOutputStream;

class SnappyStreamTest {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    @Test
    void anImpossibleBlockLengthIsRejectedBeforeAllocation() {
        // A block that claims 64 MiB, followed by a one-byte literal.
        byte[] block = {(byte) 0x80, (byte) 0x80, (byte) 0x80, 0x20, 0, 1};
        byte[] file = ByteBuffer.allocate(SnappyStream.MAGIC.length + 8 + Integer.BYTES + block.length)
                .put(SnappyStream.MAGIC)
                .putInt(1)
                .putInt(1)
                .putInt(block.length)
                .put(block)
                .array();
        long before = THREADS.getCurrentThreadAllocatedBytes();
        assertThatIOException()
                .isThrownBy(() -> new SnappyStream(new ByteArrayInputStream(file)).readAllBytes())
                .withMessageContaining("decompresses to 67108864 bytes, expected 0 to 132");
        assertThat(THREADS.getCurrentThreadAllocatedBytes() - before).isLessThan(16 << 20);
    }

    @Test
    void bothDecodersReadWhatWeCompress() throws IOException {
        Random random = new Random(7);
        for (int size : new int[] {0, 1, 3, 4, 5, 60, 61, 256, 257, 300, 32_767, 32_768, 32_769, 200_000}) {
            for (int letters : new int[] {1, 2, 5, 256}) {
                byte[] content = new byte[size];
                for (int i = 0; i < size; i++) {
                    content[i] = (byte)
                            (i > 400 && random.nextInt(100) > 0 ? content[i - 1 - i / 9] : random.nextInt(letters));
                }
                byte[] compressed = compress(content);
                assertThat(new SnappyStream(new ByteArrayInputStream(compressed)).readAllBytes())
                        .as("%d bytes of %d letters", size, letters)
                        .isEqualTo(content);
                if (size > 0) {
                    assertThat(new SnappyInputStream(new ByteArrayInputStream(compressed)).readAllBytes())
                            .isEqualTo(content);
                }
            }
        }
    }

    @Test
    void noiseHardlyGrowsAndRepetitionShrinks() throws IOException {
        byte[] noise = new byte[1 << 20];
        new Random(3).nextBytes(noise);
        assertThat(compress(noise).length).isLessThan(noise.length + noise.length / 500);
        assertThat(compress(new byte[1 << 20]).length).isLessThan((1 << 20) / 20);
    }

    private static byte[] compress(byte[] content) throws IOException {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (SnappyOutput out = new SnappyOutput(compressed)) {
            out.write(content, 0, content.length / 3);
            out.write(content, content.length / 3, content.length - content.length / 3);
        }
        return compressed.toByteArray();
    }

    @Test
    void highlyCompressedBlocksAreRead() throws IOException {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (SnappyOutputStream out = new SnappyOutputStream(compressed, 1 << 20)) {
            out.write(new byte[5 << 20]);
        }
        assertThat(compressed.size()).isLessThan(5 << 20 >> 4);
        assertThat(new SnappyStream(new ByteArrayInputStream(compressed.toByteArray())).readAllBytes())
                .isEqualTo(new byte[5 << 20]);
    }
}
