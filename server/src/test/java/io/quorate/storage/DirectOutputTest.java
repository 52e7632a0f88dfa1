package io.quorate.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class DirectOutputTest {
    private static final int BLOCK = DirectBuffers.BLOCK_BYTES;

    private final RealDisk disk = new RealDisk(true);
    private final AtomicReference<@Nullable DirectBuffers> spare = new AtomicReference<>();
    private final Random random = new Random(1);

    @TempDir
    Path directory;

    @Test
    void ext4AndXfsGetDirectWrites() throws IOException {
        assumeTrue(hasDirectWrites());
        try (Disk.Output output = disk.createLog(directory.resolve("log"))) {
            assertThat(output).isInstanceOf(DirectOutput.class);
        }
    }

    @Test
    void directWritesCanBeSwitchedOff() throws IOException {
        try (Disk.Output output = new RealDisk(false).createLog(directory.resolve("log"))) {
            assertThat(output).isNotInstanceOf(DirectOutput.class);
        }
    }

    @Test
    void otherFileSystemsGetOrdinaryWrites() throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(directory.resolve("a.zip"), Map.of("create", "true"))) {
            try (Disk.Output output = disk.createLog(zip.getPath("/log"))) {
                assertThat(output).isNotInstanceOf(DirectOutput.class);
                output.write(new byte[] {1, 2, 3}, 0, 3);
                output.sync();
            }
            assertThat(Files.readAllBytes(zip.getPath("/log"))).containsExactly(1, 2, 3);
        }
    }

    /// Each read also fills the page cache with blocks that the next write changes.
    @Test
    void afterEachSyncAReaderSeesTheContentAndThenZeros() throws IOException {
        int full = DirectBuffers.MAX_CONTENT_BYTES;
        appendAndCompare("log", 2 * full + 300_016, 16, 200, BLOCK - 216, BLOCK, 1, 0, BLOCK - 2, 70_000, 2 * full, 9);
    }

    @Test
    void zerosAheadDoNotExtendTheFile() throws IOException {
        appendAndCompare("log", 5 * BLOCK + 16, 3000, 3000, 3000, 3000, 3000);
    }

    @Test
    void theNextFileGetsNothingFromTheReusedBuffer() throws IOException {
        appendAndCompare("first", 100_000, 30_000, 500);
        appendAndCompare("second", 100_000, 10, 5000);
    }

    @Test
    void theBuffersGrowForMoreZerosAndKeepTheLastBlock() throws IOException {
        DirectBuffers buffers = useBuffers(Runnable::run);
        appendAndCompare("log", 600_000, 30_000, 30_000, 30_000, 30_000, 30_000, 30_000, 100);
        assertThat(buffers.zeros().capacity()).isEqualTo(DirectBuffers.MAX_ZEROS_BYTES);
    }

    @Test
    void writesDoNotWaitForTheLargeBuffers() throws IOException {
        List<Runnable> allocations = new ArrayList<>();
        DirectBuffers buffers = useBuffers(allocations::add);
        appendAndCompare("small", 2_000_000, 30_000, 30_000, 30_000, 30_000, 1_000_001, 100);
        assertThat(allocations).hasSize(1);
        assertThat(buffers.content().capacity()).isLessThan(DirectBuffers.MAX_CONTENT_BYTES);

        allocations.getFirst().run();
        int full = DirectBuffers.MAX_CONTENT_BYTES;
        appendAndCompare("large", 2 * full + 300_000, 100, 70_000, 2 * full, 9);
        assertThat(buffers.content().capacity()).isEqualTo(full);
    }

    private DirectBuffers useBuffers(Executor allocator) throws IOException {
        assumeTrue(hasDirectWrites());
        DirectBuffers buffers = new DirectBuffers(allocator);
        spare.set(buffers);
        return buffers;
    }

    private boolean hasDirectWrites() {
        try {
            return Set.of("ext4", "xfs").contains(Files.getFileStore(directory).type());
        } catch (IOException _) {
            // In a chroot, the mount is not listed.
            return false;
        }
    }

    @Test
    void aHugePageIsAlignedAndEmpty() {
        assumeTrue(OS.LINUX.isCurrentOs() && getClass().getModule().isNativeAccessEnabled());
        ByteBuffer page = Objects.requireNonNull(HugePage.tryAllocate());
        assertThat(page.alignmentOffset(0, HugePage.BYTES)).isZero();
        assertThat(page.mismatch(ByteBuffer.allocate(HugePage.BYTES))).isEqualTo(-1);
    }

    private void appendAndCompare(String name, int sizeBytes, int... lengths) throws IOException {
        Path file = directory.resolve(name);
        byte[] expected = new byte[sizeBytes];
        int used = 0;
        Disk.Output direct = DirectOutput.tryCreate(file, spare);
        try (Disk.Output output = direct == null ? disk.create(file) : direct) {
            output.extendTo(sizeBytes);
            for (int length : lengths) {
                byte[] bytes = new byte[length];
                random.nextBytes(bytes);
                output.write(bytes, 0, length / 3);
                output.write(bytes, length / 3, length - length / 3);
                output.sync();
                System.arraycopy(bytes, 0, expected, used, length);
                used += length;
                assertThat(Arrays.mismatch(Files.readAllBytes(file), expected))
                        .as("the first difference after %s bytes", used)
                        .isEqualTo(-1);
            }
            output.truncateTo(used);
        }
        assertThat(Arrays.mismatch(Files.readAllBytes(file), Arrays.copyOf(expected, used)))
                .isEqualTo(-1);
    }
}
