package io.quorate.storage;

import io.quorate.model.Invariant;
import io.quorate.model.Zxid;
import io.quorate.protocol.MalformedException;
import io.quorate.storage.log.LogFile;
import io.quorate.storage.log.LogReader;
import io.quorate.storage.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes room. What is retained are snapshots that can be read from beginning to end, and all of
/// the log behind the oldest of them: a snapshot counts only if a start could use it.
///
/// It may come from outside, while a server is at work in the same directories. Snapshots hold only what is committed,
/// so no server ever goes back behind one: whatever it cuts off or replaces meanwhile, it does not need what is older.
public final class Purge {
    private static final Logger LOG = LoggerFactory.getLogger(Purge.class);

    private final Disk disk;
    private final Path snapshotDirectory;
    private final Path logDirectory;
    private final int maxBufferBytes;
    private final int retainCount;
    private @Nullable Zxid oldestRetained;
    private boolean keepsHistory;

    /// @param retainCount of snapshots, at least 1
    public Purge(Disk disk, Path snapshotDirectory, Path logDirectory, int maxBufferBytes, int retainCount) {
        Invariant.check(retainCount > 0, "%s snapshots are to be retained, expected 1 or more", retainCount);
        this.disk = disk;
        this.snapshotDirectory = snapshotDirectory;
        this.logDirectory = logDirectory;
        this.maxBufferBytes = maxBufferBytes;
        this.retainCount = retainCount;
    }

    /// Has it keep older log files as well, for learners that were away: as much as is shorter than a snapshot.
    Purge keepingHistory() {
        keepsHistory = true;
        return this;
    }

    /// Finds the newest snapshots that are good. Takes time, changes nothing.
    public void verify() throws IOException {
        int good = 0;
        for (SnapshotFile snapshot : SnapshotFile.in(disk, snapshotDirectory)) {
            if (good < retainCount && isGood(snapshot)) {
                good++;
                oldestRetained = snapshot.zxid();
            }
        }
    }

    private boolean isGood(SnapshotFile snapshot) throws IOException {
        try {
            snapshot.verify(disk, maxBufferBytes);
        } catch (NoSuchFileException ignored) {
            // Replaced by a leader's snapshot, or deleted by another purge, since it was listed.
            return false;
        } catch (MalformedException | IOException failure) {
            LOG.warn(
                    "The snapshot {} cannot be read and does not count: {}",
                    snapshot,
                    String.valueOf(failure.getMessage()));
            return false;
        }
        // Apache does not make a snapshot durable, and the log behind it may be about to go.
        try (Disk.Output output = disk.open(snapshot.path(), 0)) {
            output.sync();
        } catch (NoSuchFileException ignored) {
            return false;
        }
        return true;
    }

    /// Deletes what those make superfluous, and returns it.
    public List<Path> carryOut() throws IOException {
        List<Path> superfluous = superfluous();
        for (Path file : superfluous) {
            try {
                disk.delete(file);
            } catch (NoSuchFileException ignored) {
                // Another purge, or the installation of a snapshot, was faster.
            }
        }
        return superfluous;
    }

    private List<Path> superfluous() throws IOException {
        Zxid oldest = oldestRetained;
        if (oldest == null) {
            return List.of();
        }
        disk.syncDirectory(snapshotDirectory);
        List<Path> superfluous = new ArrayList<>();
        List<SnapshotFile> snapshots = SnapshotFile.in(disk, snapshotDirectory);
        for (SnapshotFile snapshot : snapshots) {
            if (oldest.isAfter(snapshot.zxid())) {
                superfluous.add(snapshot.path());
            }
        }
        boolean needed = true;
        boolean wanted = keepsHistory;
        long roomBytes = disk.size(snapshots.getFirst().path());
        List<LogFile> files = LogFile.in(disk, logDirectory);
        for (LogFile file : files.reversed()) {
            // The newest may be nothing but room for what is to come.
            roomBytes -= file.equals(files.getLast()) ? 0 : disk.size(file.path());
            // What does not lead on to the newer files is of no use to anybody.
            wanted &= roomBytes > 0 && saysWhatCameBefore(file);
            if (!needed && !wanted) {
                superfluous.add(file.path());
            }
            // The newest file that begins at or before the snapshot may hold txns after it.
            needed &= file.first().isAfter(oldest);
        }
        return superfluous;
    }

    private boolean saysWhatCameBefore(LogFile file) throws IOException {
        try (LogReader reader = LogReader.open(disk, file, maxBufferBytes)) {
            return !reader.previous().equals(Zxid.ZERO);
        }
    }
}
