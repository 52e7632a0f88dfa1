package io.quorate.storage.directory;

import io.quorate.storage.StorageFailure;
import java.io.IOException;
import java.nio.file.Path;

/// A fact about the latest `quorate recover`, as a file that holds its epoch. It has no meaning in any other epoch.
public enum RecoveryNote {
    /// The server was an observer, so its roster names no recovery.
    OF_OBSERVER("recoveredObserver"),
    /// The first start was refused.
    REFUSED("refusedRecovery");

    private final String fileName;

    RecoveryNote(String fileName) {
        this.fileName = fileName;
    }

    public String fileName() {
        return fileName;
    }

    /// A damaged note holds: both notes can only keep a server from starting.
    public boolean holds(DataDirectory directory, long epoch) throws IOException {
        try {
            return file(directory).read().orElse(-1) == epoch;
        } catch (StorageFailure _) {
            return true;
        }
    }

    /// Returns when the note is durable.
    public void write(DataDirectory directory, long epoch) throws IOException {
        file(directory).write(epoch);
    }

    public void remove(DataDirectory directory) throws IOException {
        Path path = file(directory).path;
        if (directory.disk().exists(path)) {
            directory.disk().deleteDurably(path);
        }
    }

    private NumberFile file(DataDirectory directory) {
        return new NumberFile(directory.disk(), directory.snapshotDirectory(), fileName);
    }
}
