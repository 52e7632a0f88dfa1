package io.quorate.storage;

import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The local file system. It creates {@link RestrictedFiles}.
public final class RealDisk implements Disk {
    /// The JDK copies each write through a per-thread native buffer. This limits the size of that buffer.
    private static final int MAX_WRITE_BYTES = 512 * 1024;

    private static final Logger LOG = LoggerFactory.getLogger(RealDisk.class);

    private static final boolean DIRECTORIES_CAN_BE_SYNCED =
            !System.getProperty("os.name", "").startsWith("Windows");

    private static final Path UNSYNCABLE = Path.of("/dev/null");

    private static final AtomicBoolean WARNED = new AtomicBoolean();

    private final AtomicReference<@Nullable DirectBuffers> spareLogBuffers = new AtomicReference<>();
    private final boolean writesDirectly;

    /// Writes everything through the page cache.
    public RealDisk() {
        this(false);
    }

    /// @param writesDirectly whether logs are written with direct I/O, where the file system is suitable
    public RealDisk(boolean writesDirectly) {
        this.writesDirectly = writesDirectly;
    }

    @Override
    public boolean exists(Path path) {
        return Files.exists(path);
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        try (Stream<Path> children = Files.list(directory)) {
            return children.map(child -> String.valueOf(child.getFileName()))
                    .sorted()
                    .toList();
        }
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        createDirectories(directory, true);
    }

    /// Parents get the usual permissions: other users' scripts read `myid` and the pid file in `dataDir`.
    private void createDirectories(Path directory, boolean isRestricted) throws IOException {
        if (Files.isDirectory(directory)) {
            return;
        }
        Path parent = directory.toAbsolutePath().getParent();
        if (parent != null) {
            createDirectories(parent, false);
        }
        RestrictedFiles.createDirectory(directory, isRestricted);
        if (parent != null) {
            syncDirectory(parent);
        }
    }

    @Override
    public long size(Path file) throws IOException {
        return Files.size(file);
    }

    @Override
    public long inode(Path file) throws IOException {
        Map<String, Object> attributes = unixAttributes(file, "ino,creationTime,lastModifiedTime");
        boolean isCopy = attributes.get("creationTime") instanceof FileTime created
                && attributes.get("lastModifiedTime") instanceof FileTime modified
                && created.compareTo(modified) > 0;
        if (isCopy) {
            // A copy may have got the inode of its deleted original.
            return ThreadLocalRandom.current().nextLong();
        }
        return attributes.get("ino") instanceof Long inode ? inode : 0;
    }

    @Override
    public boolean isPlacedAfter(Path file, Path reference) throws IOException {
        FileTime written = Files.getLastModifiedTime(reference);
        BasicFileAttributes times = Files.readAttributes(file, BasicFileAttributes.class);
        // Only the ctime shows a move. A recursive chown also changes it, but then that of the reference, too.
        boolean isMoved = written.equals(unixAttributes(reference, "ctime").get("ctime"))
                && unixAttributes(file, "ctime").get("ctime") instanceof FileTime changed
                && changed.compareTo(written) > 0;
        return isMoved
                || times.creationTime().compareTo(written) > 0
                || times.lastModifiedTime().compareTo(written) > 0;
    }

    @Override
    public boolean isShared(Path file) throws IOException {
        return unixAttributes(file, "nlink").get("nlink") instanceof Integer names && names > 1;
    }

    private static Map<String, Object> unixAttributes(Path file, String names) throws IOException {
        return RestrictedFiles.isUnix(file) ? Files.readAttributes(file, "unix:" + names) : Map.of();
    }

    @Override
    public long freeBytes(Path directory) {
        long freeBytes = directory.toFile().getUsableSpace();
        // Some network file systems report no size.
        return directory.toFile().getTotalSpace() > 0 ? freeBytes : Long.MAX_VALUE;
    }

    @Override
    public InputStream read(Path file, long offset) throws IOException {
        return Channels.newInputStream(
                FileChannel.open(file, StandardOpenOption.READ).position(offset));
    }

    @Override
    public Output create(Path file) throws IOException {
        if (Files.isRegularFile(file) && isShared(file)) {
            // The truncation would also empty the file in a backup by hard links.
            Files.delete(file);
        }
        return new RealOutput(RestrictedFiles.open(
                file, StandardOpenOption.WRITE, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING));
    }

    @Override
    public void copyAccess(Path model, Path file) {
        RestrictedFiles.copyAccess(model, file);
    }

    @Override
    public Output createLog(Path file) throws IOException {
        Output direct = writesDirectly ? DirectOutput.tryCreate(file, spareLogBuffers) : null;
        return direct == null ? create(file) : direct;
    }

    @Override
    public Output open(Path file, long offset) throws IOException {
        if (ForeignFiles.isReadOnly(file)) {
            ForeignFiles.takeOver(file);
            syncDirectoryOf(file);
        }
        return new RealOutput(FileChannel.open(file, StandardOpenOption.WRITE).position(offset));
    }

    /// Opening another user's file for writing would copy it, and a purge must work on a full disk.
    @Override
    public void sync(Path file) throws IOException {
        if (!ForeignFiles.isReadOnly(file) || File.separatorChar != '/') {
            Disk.super.sync(file);
            return;
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    @Override
    public void delete(Path file) throws IOException {
        Files.delete(file);
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        if (!DIRECTORIES_CAN_BE_SYNCED) {
            return;
        }
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        } catch (IOException failure) {
            if (!isSyncUnsupported(failure)) {
                throw failure;
            }
            if (!WARNED.getAndSet(true)) {
                LOG.warn(
                        "The file system of {} cannot sync directories, as is typical of a VM's shared folders."
                                + " Files may be missing there after a power failure: keep dataDir and dataLogDir on a"
                                + " local disk",
                        directory);
            }
        }
    }

    /// Whether the failure is EINVAL. Java exposes only the system's error text, which depends on the locale.
    /// So the text is compared with the error from syncing `/dev/null`, which is always EINVAL.
    /// Some network file systems report EOPNOTSUPP or EBADF instead, which are recognized only in English.
    private static boolean isSyncUnsupported(IOException failure) {
        if (List.of("Operation not supported", "Bad file descriptor").contains(String.valueOf(failure.getMessage()))) {
            return true;
        }
        try (FileChannel channel = FileChannel.open(UNSYNCABLE, StandardOpenOption.READ)) {
            channel.force(true);
            return false;
        } catch (IOException reference) {
            return reference.getClass() == failure.getClass()
                    && String.valueOf(reference.getMessage()).equals(failure.getMessage());
        }
    }

    @Override
    public @Nullable Closeable lock(Path file) throws IOException {
        if (!ForeignFiles.isReadOnly(file)) {
            return tryLock(RestrictedFiles.open(file, StandardOpenOption.WRITE, StandardOpenOption.CREATE), false);
        }
        // Replacing the file would let two servers lock different files.
        Closeable second = lock(file.resolveSibling(file.getFileName() + ForeignFiles.SECOND_LOCK_SUFFIX));
        if (second == null) {
            return null;
        }
        Closeable shared = tryLock(FileChannel.open(file, StandardOpenOption.READ), true);
        if (shared == null) {
            second.close();
            return null;
        }
        return () -> {
            try (second) {
                shared.close();
            }
        };
    }

    /// Returns the channel, whose closing releases the lock; null if the file is locked.
    private static @Nullable FileChannel tryLock(FileChannel channel, boolean isShared) throws IOException {
        FileLock lock = null;
        try {
            lock = channel.tryLock(0, Long.MAX_VALUE, isShared);
        } catch (OverlappingFileLockException ignored) {
            // This process already holds the lock.
        } catch (IOException unsupported) {
            // ZooKeeper takes no lock, and so runs on such a file system, for example on NFS without lockd.
            LOG.warn(
                    "The file system has no locks ({}). Make sure that only one server uses each data directory",
                    unsupported.getMessage());
            return channel;
        }
        if (lock == null) {
            channel.close();
        }
        return lock == null ? null : channel;
    }

    private record RealOutput(FileChannel channel) implements Output {

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            for (int done = 0; done < length; ) {
                ByteBuffer slice = ByteBuffer.wrap(bytes, offset + done, Math.min(length - done, MAX_WRITE_BYTES));
                done += channel.write(slice);
            }
        }

        @Override
        public void extendTo(long sizeBytes) throws IOException {
            if (channel.size() < sizeBytes) {
                channel.write(ByteBuffer.allocate(1), sizeBytes - 1);
            }
        }

        @Override
        public void truncateTo(long sizeBytes) throws IOException {
            channel.truncate(sizeBytes);
        }

        @Override
        public void sync() throws IOException {
            channel.force(false);
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
