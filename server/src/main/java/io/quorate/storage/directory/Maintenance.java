package io.quorate.storage.directory;

import io.quorate.model.Invariant;
import io.quorate.model.Zxid;
import io.quorate.protocol.MalformedException;
import io.quorate.protocol.snapshot.SnapshotSource;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.log.LogFile;
import io.quorate.storage.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What a running server does to its own files, with the state that it has in memory: it heals damage and frees
/// space. Each method names its thread. A crash at any step leaves a history that is no worse than before.
public record Maintenance(DataDirectory data) {
    private static final Logger LOG = LoggerFactory.getLogger(Maintenance.class);

    /// The moment at which the log was rolled. A snapshot at `end` or later replaces all log files up to then.
    ///
    /// @param rewrites see {@link HistoryListing#rewrites}
    public record Roll(Zxid end, int rewrites) {}

    /// Updates {@link HistoryEnd} without waiting for the disk. Any thread.
    public void recordHistoryEnd() {
        data.historyEnd().advance(false);
    }

    /// What is wrong with the epoch files, the roster and the like; null if nothing is. The answer is certain only on
    /// the storage thread.
    public @Nullable String smallFileProblem() {
        return data.smallFiles().stream()
                .map(SmallFile::problem)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /// Writes the damaged small files again. Storage thread.
    ///
    /// @return whether that has succeeded
    public boolean rewriteSmallFiles() {
        for (SmallFile file : data.smallFiles()) {
            String problem = file.problem();
            if (problem != null) {
                try {
                    file.rewrite();
                    LOG.warn("Healed a damaged file by writing it again: {}", problem);
                } catch (IOException | StorageFailure failure) {
                    LOG.warn("Cannot write {} again: {}", file, failure.toString());
                    return false;
                }
            }
        }
        return true;
    }

    /// Storage thread.
    public Roll roll() {
        data.log().roll();
        return new Roll(data.log().durable(), data.historyRewrites());
    }

    /// Whether the history has been truncated or replaced since `damage` was found. Any thread.
    public boolean isObsolete(FileDamage damage) {
        return damage.rewrites() != data.historyRewrites();
    }

    /// Writes a snapshot, and then sets aside the damaged file and all that would end in a gap without it. Snapshot
    /// thread.
    ///
    /// @param state committed, and not older than `roll`
    /// @return false if the history has been truncated or replaced meanwhile
    public boolean heal(FileDamage damage, Roll roll, SnapshotSource state) throws IOException {
        SnapshotFile fresh = writeVerified(roll, state);
        return fresh != null && data.unlessRewritten(damage.rewrites(), () -> setAside(damage, roll, fresh));
    }

    private void setAside(FileDamage damage, Roll roll, SnapshotFile fresh) throws IOException {
        List<Path> unusable = new ArrayList<>();
        if (damage.logsUpTo() != null) {
            unusable.addAll(filesUpTo(damage.logsUpTo(), roll));
        }
        if (damage.snapshot() != null && !damage.snapshot().equals(fresh)) {
            unusable.add(damage.snapshot().path());
        }
        SetAside aside = SetAside.next(data);
        for (Path file : unusable) {
            aside.add(file);
        }
        for (Path directory : data.directories()) {
            data.disk().syncDirectory(directory);
        }
        LOG.warn(
                "Healed the damage with the new snapshot {}{}",
                fresh,
                unusable.isEmpty() ? "" : ", and set " + unusable.size() + " files aside as " + aside.prefix() + "*");
        SetAside.deleteAllBut(data, SetAside.RETAINED);
    }

    /// The log files that begin at or before `zxid`, oldest first, after the snapshots that need them.
    private List<Path> filesUpTo(Zxid zxid, Roll roll) throws IOException {
        List<LogFile> logs = LogFile.in(data.disk(), data.logDirectory());
        Zxid firstRemaining = logs.stream()
                .map(LogFile::first)
                .filter(first -> first.isAfter(zxid) && first.isAtMost(roll.end()))
                .findFirst()
                .orElse(roll.end().next());
        List<Path> files = new ArrayList<>();
        for (SnapshotFile snapshot : SnapshotFile.in(data.disk(), data.snapshotDirectory())) {
            if (firstRemaining.isAfter(snapshot.zxid().next())) {
                files.add(snapshot.path());
            }
        }
        logs.stream().filter(log -> log.first().isAtMost(zxid)).forEach(log -> files.add(log.path()));
        return files;
    }

    /// Writes a snapshot, and then deletes the snapshots and log files from before `roll`. Snapshot thread.
    ///
    /// @param state committed, and not older than `roll`
    /// @return the size of the deleted files
    public long compact(Roll roll, SnapshotSource state) throws IOException {
        if (writeVerified(roll, state) == null) {
            return 0;
        }
        return deleteUnlessRewritten(roll.rewrites(), filesUpTo(roll.end(), roll));
    }

    /// Null if the history has been truncated or replaced since `roll`.
    private @Nullable SnapshotFile writeVerified(Roll roll, SnapshotSource state) throws IOException {
        Invariant.check(roll.end().isAtMost(state.zxid()), "%s is before the roll at %s", state.zxid(), roll.end());
        SnapshotFile fresh = data.snapshotAt(state.zxid());
        if (!SnapshotWriter.write(data, fresh, state, roll.rewrites())) {
            return null;
        }
        try {
            fresh.verify(data.disk(), data.settings().maxRecordBytes());
        } catch (MalformedException malformed) {
            throw new IOException(
                    "the new snapshot " + fresh + " cannot be read: " + malformed.getMessage(), malformed);
        }
        return fresh;
    }

    /// Like {@link DataDirectory#purge}, but keeps no log files for learners. Snapshot thread.
    ///
    /// @return the size of the deleted files
    public long purge(int retainCount) throws IOException {
        if (data.damage() != null) {
            return 0;
        }
        int rewrites = data.historyRewrites();
        Purge purge = data.newPurge(retainCount);
        purge.verify();
        return deleteUnlessRewritten(rewrites, purge.obsoleteFiles());
    }

    /// Deletes what healings have set aside, unless this server is still rejoining. Snapshot thread.
    ///
    /// @return the size of the deleted files
    public long deleteSetAside() throws IOException {
        int rewrites = data.historyRewrites();
        return data.isWhole() ? deleteUnlessRewritten(rewrites, SetAside.deletableFiles(data)) : 0;
    }

    /// Deletes sets of `previous-*` and `truncated-*`, oldest first, while their directory is short of
    /// space. Any thread.
    ///
    /// @return the size of the deleted files
    public long deleteKeptWhile(Predicate<Path> isShort) throws IOException {
        AtomicLong bytes = new AtomicLong();
        KeptSetLimits limits = new KeptSetLimits(data, data.disk());
        return data.unlessRewritten(data.historyRewrites(), () -> bytes.set(limits.deleteWhile(isShort)))
                ? bytes.get()
                : 0;
    }

    private long deleteUnlessRewritten(int rewrites, List<Path> files) throws IOException {
        long bytes = sizeOf(files);
        return data.unlessRewritten(rewrites, () -> Purge.deleteAll(data.disk(), files)) ? bytes : 0;
    }

    /// The size of all log files, without the preallocated space of the open one. Any thread.
    public long logBytes() throws IOException {
        List<Path> logs = LogFile.in(data.disk(), data.logDirectory()).stream()
                .map(LogFile::path)
                .toList();
        return sizeOf(logs) - data.log().preallocatedBytes();
    }

    private long sizeOf(List<Path> files) throws IOException {
        long bytes = 0;
        for (Path file : files) {
            try {
                bytes += data.disk().size(file);
            } catch (NoSuchFileException ignored) {
                // It has been purged.
            }
        }
        return bytes;
    }
}
