package io.quorate.runtime.disk;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.storage.StorageFailure;
import io.quorate.storage.directory.EpochFiles;
import io.quorate.storage.log.LogFile;
import io.quorate.storage.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;

/// The file `parked.time`, which shows whether ZooKeeper has run since the logs were {@link LogParking parked}. If so,
/// the newest txns are in ZooKeeper's `dataLogDir`. Only the times of the files can show it: ZooKeeper may overwrite
/// the newest snapshot with the same bytes.
///
/// @param directory `version-2` in `dataDir`
public record ParkingTime(Path directory) {
    /// ZooKeeper writes one of these before it serves.
    private static final String WRITTEN_AT_START = "{" + SnapshotFile.PREFIX + "*," + EpochFiles.CURRENT + "}";

    private Path file() {
        return directory.resolve(LogFile.PARKED + "time");
    }

    /// The file holds its own time, so that a copy with new times is recognized.
    public void record() throws IOException {
        FileTime written = lastWritten();
        Files.setLastModifiedTime(Files.writeString(file(), written.toString(), ISO_8859_1), written);
    }

    /// False if that is unknown.
    public boolean hasServerRunSince() throws IOException {
        if (!Files.exists(file())) {
            return false;
        }
        FileTime parked = Files.getLastModifiedTime(file());
        return Files.readString(file(), ISO_8859_1).equals(parked.toString())
                && lastWritten().compareTo(parked) > 0;
    }

    /// Call at each start, as this server's own files would look like ZooKeeper's.
    void forget() {
        try {
            Files.deleteIfExists(file());
        } catch (IOException failure) {
            throw new StorageFailure(StorageFailure.Kind.DIRECTORY, "cannot delete " + file(), failure);
        }
    }

    private FileTime lastWritten() throws IOException {
        long millis = 0;
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, WRITTEN_AT_START)) {
            for (Path written : files) {
                millis = Math.max(millis, Files.getLastModifiedTime(written).toMillis());
            }
        }
        return FileTime.fromMillis(millis);
    }
}
