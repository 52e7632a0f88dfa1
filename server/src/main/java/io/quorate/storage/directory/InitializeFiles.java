package io.quorate.storage.directory;

import io.quorate.storage.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// The file `initialize`, with which an operator declares that this server has not lost anything: an empty directory
/// is new, and a short history is meant to be so. It may be in `dataDir` or in `dataLogDir`, and counts once.
record InitializeFiles(Disk disk, List<Path> directories) {
    static final String NAME = "initialize";

    boolean exist() throws IOException {
        for (Path directory : directories) {
            if (disk.exists(directory.resolve(NAME))) {
                return true;
            }
        }
        return false;
    }

    /// Durably: a file that came back after a power failure would declare the next loss of data harmless.
    void delete() throws IOException {
        for (Path directory : directories) {
            disk.deleteDurably(directory.resolve(NAME));
        }
    }
}
