package io.quorate.storage;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The file system operations that storage needs. No change is durable before a sync: {@link Output#sync} for
/// the content of a file, {@link #syncDirectory} for the entries of a directory.
///
/// Two threads may use a disk at the same time, but only one may use an {@link Output}.
public interface Disk {
    boolean exists(Path path) throws IOException;

    /// The names in `directory`, sorted.
    List<String> list(Path directory) throws IOException;

    /// Creates `directory` and its missing parents, durably.
    void createDirectories(Path directory) throws IOException;

    long size(Path file) throws IOException;

    /// A number that a file keeps, and that its copies usually do not have; 0 if the disk has no such numbers.
    default long inode(Path file) throws IOException {
        return 0;
    }

    /// Whether `file` was written, copied or moved to its place after `reference` was last written. False if the disk
    /// has no times.
    default boolean isPlacedAfter(Path file, Path reference) throws IOException {
        return false;
    }

    /// Whether the file has another name, as in a backup by hard links.
    default boolean isShared(Path file) throws IOException {
        return false;
    }

    /// How much more can be written in `directory`; {@link Long#MAX_VALUE} if that is not known.
    default long freeBytes(Path directory) {
        return Long.MAX_VALUE;
    }

    /// Reads from `offset` to the end.
    InputStream read(Path file, long offset) throws IOException;

    /// Creates an empty file, or truncates an existing one.
    Output create(Path file) throws IOException;

    /// Like {@link #create}, for a file that is synced after each few writes. The caller extends it first, to
    /// 4 KiB or more beyond what it writes, and writes nothing after a truncation.
    default Output createLog(Path file) throws IOException {
        return create(file);
    }

    /// Gives `file` the permissions and the owners of `model`, as far as the disk has them and permits it.
    default void copyAccess(Path model, Path file) {}

    /// Opens an existing file for writing at `offset`.
    Output open(Path file, long offset) throws IOException;

    /// Renames atomically and replaces `to`. Both paths are in the same directory.
    void rename(Path from, Path to) throws IOException;

    void delete(Path file) throws IOException;

    /// Makes all creations, renames and deletions in `directory` durable.
    void syncDirectory(Path directory) throws IOException;

    /// Locks `file`, creating it if necessary, until the result is closed.
    ///
    /// @return null if the file is already locked
    @Nullable
    Closeable lock(Path file) throws IOException;

    /// Reads from `offset`, up to `maxBytes` or to the end.
    default byte[] readBytes(Path file, long offset, int maxBytes) throws IOException {
        try (InputStream in = read(file, offset)) {
            return in.readNBytes(maxBytes);
        }
    }

    /// Makes the content of a file durable that another program has written.
    default void sync(Path file) throws IOException {
        try (Output output = open(file, 0)) {
            output.sync();
        }
    }

    /// Creates or overwrites `file`. The caller must sync the directory.
    default void writeSynced(Path file, byte[] content) throws IOException {
        try (Output output = create(file)) {
            output.write(content, 0, content.length);
            output.sync();
        }
    }

    /// Replaces `file` atomically and durably, by way of `temporary` in the same directory.
    default void replace(Path file, Path temporary, byte[] content) throws IOException {
        writeSynced(temporary, content);
        rename(temporary, file);
        syncDirectoryOf(file);
    }

    /// Does nothing if `file` does not exist.
    default void deleteDurably(Path file) throws IOException {
        if (exists(file)) {
            delete(file);
            syncDirectoryOf(file);
        }
    }

    /// @param file has a parent
    default void syncDirectoryOf(Path file) throws IOException {
        syncDirectory(Objects.requireNonNull(file.getParent()));
    }

    /// A file that is being written.
    interface Output extends Closeable {
        /// Writes at the current position and advances it.
        void write(byte[] bytes, int offset, int length) throws IOException;

        /// Whether writes are collected in memory until the next sync, so that many cost no more than one.
        default boolean isBuffered() {
            return false;
        }

        /// Extends the file with zeros. The position does not change.
        void extendTo(long sizeBytes) throws IOException;

        void truncateTo(long sizeBytes) throws IOException;

        /// Returns once the content and the size are durable. Do not retry after a failure: the state on disk
        /// is then unknown.
        void sync() throws IOException;
    }
}
