package io.quorate.storage.directory;

import io.quorate.storage.Disk;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.StorageFailure.Kind;
import io.quorate.storage.log.LogFile;
import io.quorate.storage.snapshot.SnapshotFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates and locks the directories of the snapshots and of the log, and checks that they are not swapped.
final class DirectoryLocks {
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryLocks.class);

    private final Disk disk;
    private final boolean mayCreate;
    private final List<Closeable> locks = new ArrayList<>();

    DirectoryLocks(Disk disk, boolean mayCreate) {
        this.disk = disk;
        this.mayCreate = mayCreate;
    }

    void acquire(Path snapshotDirectory, Path logDirectory) throws IOException {
        UnfinishedCommands.checkNone(disk, snapshotDirectory);
        prepare(snapshotDirectory);
        if (!logDirectory.equals(snapshotDirectory)) {
            prepare(logDirectory);
            rejectMisplacedFiles(logDirectory, SnapshotFile.PREFIX, "snapshots", snapshotDirectory);
            rejectMisplacedFiles(snapshotDirectory, LogFile.PREFIX, "log files", logDirectory);
        }
    }

    private void prepare(Path directory) throws IOException {
        if (!disk.exists(directory)) {
            if (!mayCreate) {
                throw new StorageFailure(
                        Kind.DIRECTORY, directory + " does not exist, and zookeeper.datadir.autocreate is false");
            }
            disk.createDirectories(directory);
        }
        Closeable lock = disk.lock(directory.resolve(DataDirectory.LOCK));
        if (lock == null) {
            throw new StorageFailure(
                    Kind.DIRECTORY,
                    directory + " is in use by another server or command, which holds the lock " + DataDirectory.LOCK);
        }
        locks.add(lock);
    }

    private void rejectMisplacedFiles(Path directory, String prefix, String description, Path expectedDirectory)
            throws IOException {
        for (String name : disk.list(directory)) {
            if (name.startsWith(prefix)) {
                throw new StorageFailure(
                        Kind.DIRECTORY,
                        "found " + directory.resolve(name) + ", expected all " + description + " in "
                                + expectedDirectory + "; check dataDir and dataLogDir");
            }
        }
    }

    void release() {
        for (Closeable lock : locks) {
            try {
                lock.close();
            } catch (IOException failure) {
                LOG.warn("Cannot release the lock on a data directory", failure);
            }
        }
        locks.clear();
    }
}
