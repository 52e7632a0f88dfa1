package io.quorate.storage.memory;

import io.quorate.storage.Disk;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// An in-memory disk that fails like a real one.
///
/// On power loss, each unsynced sector is kept or lost independently, so a write can be torn anywhere. The same
/// holds for unsynced directory changes, but a rename is atomic. After a failed sync, the dirty sectors count
/// as clean although they were not written.
///
/// Each operation that changes or syncs something is counted. A fault is scheduled by operation number, where 1
/// is the next operation. Not thread-safe.
public final class FaultyDisk implements Disk {
    private static final long NEVER = Long.MAX_VALUE;

    private final StoredTree tree;
    private final Set<Path> locked = new TreeSet<>();
    private long operations;
    private long capacityBytes = Long.MAX_VALUE;

    private long powerLostAt = NEVER;
    private long killedAt = NEVER;
    private RandomGenerator killRandom = new SplittableRandom(0);
    private long failsFrom = NEVER;
    private final Set<DiskOperation> failing = EnumSet.noneOf(DiskOperation.class);
    private @Nullable Stopped stopped;

    private @Nullable Interruption interruption;
    private boolean interrupted;

    public FaultyDisk() {
        this(new StoredTree());
    }

    private FaultyDisk(StoredTree tree) {
        this.tree = tree;
    }

    /// What a power loss does to unsynced data.
    public enum Unsynced {
        LOST,
        KEPT,
        EITHER;

        boolean keeps(RandomGenerator random) {
            return switch (this) {
                case LOST -> false;
                case KEPT -> true;
                case EITHER -> random.nextBoolean();
            };
        }
    }

    /// The process that uses the disk has died during an operation.
    public abstract static sealed class Stopped extends RuntimeException {
        private Stopped(String message) {
            super(message, null, false, false);
        }
    }

    /// The machine lost power. {@link FaultyDisk#crash} decides which unsynced data survives.
    public static final class PowerLost extends Stopped {
        PowerLost() {
            super("power lost");
        }
    }

    /// Only the process died, so all its writes remain in the page cache.
    public static final class ProcessKilled extends Stopped {
        ProcessKilled() {
            super("process killed");
        }
    }

    /// Lets a test act between two disk operations of the code under test.
    @FunctionalInterface
    public interface Interruption {
        /// Called before each operation, except those that this callback performs itself. If the process dies
        /// during the call, the operation is not performed.
        void before(DiskOperation operation, Path path);
    }

    // ---- fault injection

    /// Cuts the power during the `number`th operation from now. Its effect is unsynced; a sync does not complete.
    public void losePowerDuringOperation(long number) {
        powerLostAt = fromNow(number);
    }

    /// Kills the process during the `number`th operation from now. A write may stop at any byte; other
    /// operations happen completely or not at all.
    public void killDuringOperation(long number, RandomGenerator random) {
        killedAt = fromNow(number);
        killRandom = random;
    }

    /// Fails the `number`th operation from now, and all later ones.
    public void failFromOperation(long number) {
        failFromOperation(number, EnumSet.allOf(DiskOperation.class));
    }

    /// Fails operations of the given kinds, starting with the `number`th operation from now. Reads are not
    /// counted, so they fail as soon as that operation is the next.
    public void failFromOperation(long number, Set<DiskOperation> kinds) {
        failsFrom = fromNow(number);
        failing.clear();
        failing.addAll(kinds);
    }

    private long fromNow(long number) {
        return number > NEVER - operations ? NEVER : operations + number;
    }

    /// Limits the total size of all files. A write that does not fit fills the remaining space and then fails.
    public void capacity(long bytes) {
        capacityBytes = bytes;
    }

    /// Flips a random bit in the durable content of one of the files that `filter` accepts.
    ///
    /// @return null if none of them has durable content
    public @Nullable BitFlip flip(RandomGenerator random, Predicate<Path> filter) {
        return tree.flip(random, filter);
    }

    /// Deletes everything, like a replaced disk. The process must not be running.
    public void wipe() {
        tree.wipe();
        restartProcess();
    }

    /// Simulates a power loss and a reboot. Clears all faults except the capacity.
    public void crash(RandomGenerator random, Unsynced unsynced) {
        tree.crash(random, unsynced);
        restartProcess();
    }

    /// Simulates a process restart without a reboot, so no data is lost. Clears all faults except the capacity.
    public void restartProcess() {
        powerLostAt = NEVER;
        killedAt = NEVER;
        failsFrom = NEVER;
        stopped = null;
        locked.clear();
    }

    /// Sets the callback that runs before each operation.
    public void interruptedBy(@Nullable Interruption newInterruption) {
        interruption = newInterruption;
    }

    // ---- inspection

    /// The number of operations so far.
    public long operations() {
        return operations;
    }

    /// The total size of all files, synced or not.
    public long bytesUsed() {
        return tree.bytesUsed();
    }

    /// An independent copy with the same synced and unsynced data, but without faults.
    public FaultyDisk copy() {
        return new FaultyDisk(tree.copy());
    }

    /// A copy of the current content of a file.
    public byte[] contentOf(Path file) {
        try {
            return tree.file(file).copyOfBytes();
        } catch (NoSuchFileException missing) {
            throw new UncheckedIOException(missing);
        }
    }

    /// Replaces the content of a file durably, without counting an operation. Creates missing directories.
    public void put(Path file, byte[] content) {
        tree.put(file, content);
    }

    // ---- the disk

    @Override
    public boolean exists(Path path) {
        checkRunning();
        return tree.exists(path);
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        beginRead(DiskOperation.LIST, directory);
        return tree.directory(directory).list();
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        checkRunning();
        if (!tree.isDirectory(directory)) {
            Path parent = directory.getParent();
            if (parent != null) {
                createDirectories(parent);
            }
            operate(DiskOperation.CREATE_DIRECTORY, directory, () -> tree.createDirectory(directory));
        }
    }

    @Override
    public long size(Path file) throws IOException {
        checkRunning();
        return tree.file(file).size();
    }

    @Override
    public long freeBytes(Path directory) {
        return capacityBytes == Long.MAX_VALUE ? Long.MAX_VALUE : Math.max(0, capacityBytes - tree.bytesUsed());
    }

    @Override
    public InputStream read(Path path, long offset) throws IOException {
        beginRead(DiskOperation.READ, path);
        StoredFile file = tree.file(path);
        int from = (int) Math.min(offset, file.size());
        return new ByteArrayInputStream(file.bytes(), from, file.size() - from);
    }

    @Override
    public Output create(Path path) throws IOException {
        tree.parentOf(path);
        operate(DiskOperation.CREATE, path, () -> tree.createOrTruncate(path));
        return new FaultyOutput(path, tree.file(path), 0);
    }

    @Override
    public Output open(Path path, long offset) throws IOException {
        checkRunning();
        return new FaultyOutput(path, tree.file(path), (int) offset);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        if (tree.parentOf(from) != tree.parentOf(to)) {
            throw new IllegalArgumentException(from + " and " + to + " are not in one directory");
        }
        tree.file(from);
        operate(DiskOperation.RENAME, from, () -> tree.rename(from, to));
    }

    @Override
    public void delete(Path path) throws IOException {
        tree.file(path);
        operate(DiskOperation.DELETE, path, () -> tree.delete(path));
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        tree.directory(directory);
        operate(
                DiskOperation.SYNC_DIRECTORY,
                directory,
                () -> tree.directory(directory).sync());
    }

    @Override
    public @Nullable Closeable lock(Path file) throws IOException {
        checkRunning();
        tree.parentOf(file);
        return locked.add(file) ? () -> locked.remove(file) : null;
    }

    // ---- each operation

    private interface Action {
        void run() throws IOException;
    }

    private void operate(DiskOperation operation, Path path, Action action) throws IOException {
        begin(operation, path);
        if (operations >= powerLostAt) {
            // The crash decides later whether this unsynced change survives.
            if (operation != DiskOperation.SYNC && operation != DiskOperation.SYNC_DIRECTORY) {
                action.run();
            }
            throw stop(new PowerLost());
        }
        if (operations >= killedAt) {
            if (killRandom.nextBoolean()) {
                action.run();
            }
            throw stop(new ProcessKilled());
        }
        action.run();
    }

    /// Counts the operation, unless the process is stopped first.
    private void begin(DiskOperation operation, Path path) throws IOException {
        interrupt(operation, path);
        operations++;
        if (operations >= failsFrom && failing.contains(operation)) {
            throw new IOException("input/output error");
        }
    }

    private void beginRead(DiskOperation operation, Path path) throws IOException {
        interrupt(operation, path);
        if (operations + 1 >= failsFrom && failing.contains(operation)) {
            throw new IOException("input/output error");
        }
    }

    private void interrupt(DiskOperation operation, Path path) {
        checkRunning();
        Interruption current = interruption;
        if (current != null && !interrupted) {
            interrupted = true;
            try {
                current.before(operation, path);
            } finally {
                interrupted = false;
            }
            checkRunning();
        }
    }

    private Stopped stop(Stopped end) {
        stopped = end;
        return end;
    }

    private void checkRunning() {
        if (stopped != null) {
            throw stopped;
        }
    }

    /// How much `file` may grow. A deleted file uses no capacity.
    private long growthLimit(StoredFile file) {
        boolean isLimited = capacityBytes < Long.MAX_VALUE && tree.isLinked(file);
        return isLimited ? Math.max(0, capacityBytes - tree.bytesUsed()) : Long.MAX_VALUE;
    }

    private static IOException full() {
        return new IOException("no space left on the device");
    }

    /// An open file. It remains writable after the file is renamed or deleted.
    private final class FaultyOutput implements Output {
        private final Path path;
        private final StoredFile file;
        private int position;

        FaultyOutput(Path path, StoredFile file, int position) {
            this.path = path;
            this.file = file;
            this.position = position;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            begin(DiskOperation.WRITE, path);
            int growth = Math.max(0, position + length - file.size());
            int missing = (int) Math.max(0, growth - growthLimit(file));
            boolean killed = operations >= killedAt;
            int written = killed ? killRandom.nextInt(length - missing + 1) : length - missing;
            file.write(position, bytes, offset, written);
            position += written;
            if (killed) {
                throw stop(new ProcessKilled());
            }
            if (operations >= powerLostAt) {
                throw stop(new PowerLost());
            }
            if (missing > 0) {
                throw full();
            }
        }

        @Override
        public void extendTo(long sizeBytes) throws IOException {
            if (sizeBytes > file.size()) {
                operate(DiskOperation.RESIZE, path, () -> {
                    if (sizeBytes - file.size() > growthLimit(file)) {
                        throw full();
                    }
                    file.resize((int) sizeBytes);
                });
            }
        }

        @Override
        public void truncateTo(long sizeBytes) throws IOException {
            if (sizeBytes < file.size()) {
                operate(DiskOperation.RESIZE, path, () -> file.resize((int) sizeBytes));
            }
        }

        @Override
        public void sync() throws IOException {
            try {
                operate(DiskOperation.SYNC, path, file::sync);
            } catch (IOException failure) {
                file.forgetDirty();
                throw failure;
            }
        }

        @Override
        public void close() {}
    }
}
