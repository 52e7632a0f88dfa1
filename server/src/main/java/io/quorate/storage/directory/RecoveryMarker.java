package io.quorate.storage.directory;

import io.quorate.storage.Disk;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.StorageFailure.Kind;
import java.io.IOException;
import java.nio.file.Path;

/// The file `recovering`, which exists while `quorate recover` changes files, and holds its epoch.
///
/// A recovery changes several files. With only some of them changed, a server could lead alone with its old epoch, or
/// replace the files of returning servers without keeping them.
public final class RecoveryMarker {
    public static final String NAME = "recovering";

    private final NumberFile file;

    /// @param directory `version-2` in `dataDir`
    public RecoveryMarker(Disk disk, Path directory) {
        file = new NumberFile(disk, directory, NAME);
    }

    /// Call before a server loads its state.
    ///
    /// @throws StorageFailure if a recovery was interrupted
    public void checkAbsent() {
        try {
            if (exists()) {
                throw new StorageFailure(
                        Kind.DIRECTORY,
                        "found " + file + ": 'quorate recover' was interrupted; run it again to complete the recovery");
            }
        } catch (IOException failure) {
            throw new StorageFailure(Kind.DIRECTORY, "cannot read " + file.directory, failure);
        }
    }

    public boolean exists() throws IOException {
        return file.exists();
    }

    /// 0 if there is no marker, or it is unreadable.
    public long epoch() throws IOException {
        try {
            return file.read().orElse(0);
        } catch (StorageFailure ignored) {
            return 0;
        }
    }

    public void write(long epoch) throws IOException {
        file.write(epoch);
    }

    public void remove() throws IOException {
        file.disk.deleteDurably(file.path);
    }
}
