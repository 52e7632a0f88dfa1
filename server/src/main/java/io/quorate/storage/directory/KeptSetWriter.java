package io.quorate.storage.directory;

import io.quorate.storage.Disk;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Adds files to a {@link KeptSet}, and never overwrites one. Unless a loss is suspected, neither a
/// full disk nor an unreadable file is a failure: the server then keeps less.
final class KeptSetWriter {
    private static final Logger LOG = LoggerFactory.getLogger(KeptSetWriter.class);

    private static final String UNFINISHED = DataDirectory.UNFINISHED_PREFIX + "copy";
    private static final int CHUNK_BYTES = 1 << 16;

    private final DataDirectory data;
    private final Disk disk;
    private final KeptSetLimits limits;
    private KeptSet set;

    KeptSetWriter(DataDirectory data, KeptSet set) {
        this.data = data;
        this.set = set;
        disk = data.rewriteDisk();
        limits = new KeptSetLimits(data);
    }

    /// Not durable until the directory is synced.
    void move(Path file) throws IOException {
        try {
            disk.rename(file, unusedNameFor(file));
        } catch (NoSuchFileException ignored) {
            // An external purge has already deleted the file.
        } catch (IOException failure) {
            // The longer name may need another block in the directory.
            tolerateLackOfSpace(file, failure);
            disk.delete(file);
        }
    }

    /// Keeps a copy of `file`, durably.
    void copy(Path file) throws IOException {
        copy(file, 0, disk.size(file), new byte[0], file);
    }

    /// Keeps `header` and a range of `source` as if they were the file `name`, durably.
    void copy(Path source, long from, long to, byte[] header, Path name) throws IOException {
        Path directory = Objects.requireNonNull(name.getParent());
        Path unfinished = directory.resolve(UNFINISHED);
        try {
            limits.writeMakingRoom(directory, () -> {
                try (Disk.Output out = disk.create(unfinished)) {
                    out.write(header, 0, header.length);
                    transfer(source, from, to, out);
                    out.sync();
                }
                disk.rename(unfinished, unusedNameFor(name));
            });
        } catch (IOException failure) {
            tolerateLackOfSpace(name, failure);
            disk.deleteDurably(unfinished);
        }
        disk.syncDirectory(directory);
    }

    private void transfer(Path source, long from, long to, Disk.Output out) throws IOException {
        byte[] chunk = new byte[Math.clamp(to - from, 1, CHUNK_BYTES)];
        boolean isWriting = false;
        try (InputStream in = disk.read(source, from)) {
            for (long left = to - from; left > 0; left -= chunk.length) {
                int count = in.readNBytes(chunk, 0, (int) Math.min(left, chunk.length));
                isWriting = true;
                out.write(chunk, 0, count);
                isWriting = false;
            }
        } catch (IOException failure) {
            if (isWriting || !set.isExpendable()) {
                throw failure;
            }
            // A snapshot must be able to replace a file on a bad sector.
            LOG.warn("Only the readable part of {} is kept: {}", source, failure.toString());
        }
    }

    private void tolerateLackOfSpace(Path file, IOException failure) throws IOException {
        if (!set.isExpendable() || !limits.isLackOfSpace(Objects.requireNonNull(file.getParent()), failure)) {
            throw failure;
        }
        LOG.warn("The disk is too full to keep {}: {}", set.nameFor(file), failure.toString());
    }

    private Path unusedNameFor(Path file) throws IOException {
        while (disk.exists(set.nameFor(file))) {
            set = set.next();
        }
        return set.nameFor(file);
    }

    boolean isEmpty() throws IOException {
        return set.files(data).isEmpty();
    }

    /// Call it when the set is complete.
    void finish() throws IOException {
        limits.enforce();
        if (!isEmpty()) {
            LOG.info("The previous files are kept; their names begin with {}", set.prefix());
        }
    }
}
