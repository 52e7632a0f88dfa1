package io.quorate.storage.directory;

import io.quorate.storage.Disk;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.StorageFailure.Kind;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.channels.ClosedChannelException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Tells damage from failures that healing would only hide: a missing permission, a full disk, or a record above
/// `jute.maxbuffer`.
final class Diagnosis {
    /// What Linux reports when it cannot open a file because its inode is damaged: EIO, EUCLEAN and EBADMSG.
    private static final Set<String> DAMAGED_INODE =
            Set.of("Input/output error", "Structure needs cleaning", "Bad message");

    private Diagnosis() {}

    /// Whether a failure to open or read a file means that the disk has lost its content.
    static boolean isReadError(IOException failure) {
        if (failure instanceof FileSystemException opening) {
            return DAMAGED_INODE.contains(String.valueOf(opening.getReason()));
        }
        return !(failure instanceof FileNotFoundException
                || failure instanceof ClosedChannelException
                || failure instanceof InterruptedIOException);
    }

    static StorageFailure ofRead(Path file, IOException failure) {
        return new StorageFailure(
                isReadError(failure) ? Kind.READ_ERROR : Kind.DIRECTORY, "cannot read " + file, failure);
    }

    /// A record above this server's size limit looks like damage. If there is one, reports it instead.
    static StorageFailure ofLoad(DataDirectory data, StorageFailure failure) {
        try {
            OversizedRecord oversized = failure.kind() == Kind.UNUSABLE_DATA
                    ? OversizedRecord.in(
                            data.disk(),
                            data.snapshotDirectory(),
                            data.logDirectory(),
                            data.settings().maxRecordBytes())
                    : null;
            return oversized == null ? failure : new StorageFailure(Kind.OVERSIZED_RECORD, oversized.description());
        } catch (IOException other) {
            return isReadError(other) ? failure : ofLoad(data, other);
        }
    }

    /// Recovery also writes, and an exception does not name its file. So this looks for a file that cannot be read.
    static StorageFailure ofLoad(DataDirectory data, IOException failure) {
        StorageFailure readError = isReadError(failure) ? findReadError(data) : null;
        return readError != null
                ? readError
                : new StorageFailure(Kind.DIRECTORY, "cannot use " + data.snapshotDirectory(), failure);
    }

    private static @Nullable StorageFailure findReadError(DataDirectory data) {
        Disk disk = data.disk();
        try {
            for (Path file : SetAside.historyFiles(data)) {
                try (InputStream in = disk.read(file, 0)) {
                    in.transferTo(OutputStream.nullOutputStream());
                } catch (IOException failure) {
                    if (isReadError(failure)) {
                        return ofRead(file, failure);
                    }
                }
            }
        } catch (IOException ignored) {
            // A directory that cannot be listed cannot be healed either.
        }
        return null;
    }
}
