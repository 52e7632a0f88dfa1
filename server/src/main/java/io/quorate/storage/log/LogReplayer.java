package io.quorate.storage.log;

import io.quorate.model.Zxid;
import io.quorate.protocol.MalformedException;
import io.quorate.storage.Disk;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.log.LogReader.Entry;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the log after a snapshot and checks that it has no gaps. A state with a gap must never be served, as
/// it would spread to other servers.
public final class LogReplayer {
    private static final Logger LOG = LoggerFactory.getLogger(LogReplayer.class);

    /// Receives the records.
    public interface Visitor {
        /// A record that the snapshot covers, in log order. Not all such records are visited, and older ones
        /// may belong to an abandoned history.
        void covered(Entry entry);

        /// The next txn after the snapshot.
        ///
        /// @throws MalformedException if it cannot be decoded
        void txn(Entry entry);

        /// Whether a record with a repeated zxid equals the first record with that zxid.
        boolean isDuplicate(Entry entry);
    }

    private final Disk disk;
    private final List<LogFile> files;
    private final int maxRecordBytes;
    private final Visitor visitor;
    private final Zxid base;
    private Zxid last;

    /// Describes a partial record at the end of an older file, until the next txn shows whether a txn was lost.
    private @Nullable String partialRecord;

    /// @param base the zxid of the snapshot
    public LogReplayer(Disk disk, List<LogFile> files, int maxRecordBytes, Zxid base, Visitor visitor) {
        this.disk = disk;
        this.files = files;
        this.maxRecordBytes = maxRecordBytes;
        this.base = base;
        this.visitor = visitor;
        this.last = base;
    }

    /// @return the last zxid of the history
    public Zxid replay() throws IOException {
        int firstNeeded = LogFile.indexFor(files, base.next());
        // Also read the preceding file, for txns that learners may need. Errors in that file are ignored.
        for (int i = Math.max(0, firstNeeded - 1); i < files.size(); i++) {
            replay(files.get(i), i >= firstNeeded);
        }
        return last;
    }

    private void replay(LogFile file, boolean needed) throws IOException {
        try (LogReader reader = LogReader.open(disk, file, maxRecordBytes)) {
            if (needed) {
                checkPreviousZxid(reader);
            }
            long offset = reader.validBytes();
            for (Entry entry = reader.next(); entry != null; entry = reader.next()) {
                if (needed && offset == LogFile.HEADER_BYTES) {
                    checkName(file, entry);
                }
                visit(file, offset, entry);
                offset = entry.endOffset();
            }
            if (needed) {
                checkTail(reader);
            }
        } catch (NoSuchFileException gone) {
            // An external purge may delete an unneeded file at any time.
            if (needed) {
                throw gone;
            }
        }
    }

    /// The name must be right: it determines which files are read, in which order, and which a truncation deletes.
    private static void checkName(LogFile file, Entry entry) {
        if (!entry.zxid().equals(file.first())) {
            throw unusable(
                    file,
                    LogFile.HEADER_BYTES,
                    "begins with the txn " + entry.zxid() + ", expected " + file.first() + " from its name");
        }
    }

    private void checkPreviousZxid(LogReader reader) {
        Zxid previous = reader.previous();
        if (previous.isAfter(base) && !previous.equals(last)) {
            throw unusable(
                    reader.file(),
                    0,
                    "was created when the log ended at " + previous + ", but the earlier files end at " + last
                            + ": txns are missing");
        }
    }

    private void visit(LogFile file, long offset, Entry entry) {
        Zxid zxid = entry.zxid();
        if (zxid.isAtMost(base)) {
            visitor.covered(entry);
            return;
        }
        if (zxid.isAtMost(last)) {
            // ZooKeeper gives an unparsable request the zxid of the previous one, and may log a series of txns twice.
            if (!entry.isFailure() && !visitor.isDuplicate(entry)) {
                throw unusable(file, offset, "holds a second txn " + zxid + " after " + last);
            }
            LOG.warn("{} holds a second txn {} at byte {}, which is ignored", file, zxid, offset);
            return;
        }
        if (!zxid.follows(last)) {
            throw unusable(file, offset, "continues with the txn " + zxid + " after " + last + ": txns are missing");
        }
        if (partialRecord != null) {
            if (!zxid.equals(last.next())) {
                throw StorageFailure.unusable(
                        partialRecord + "; the log continues with " + zxid + ", so a txn may be missing");
            }
            LOG.warn("{}; it was written again", partialRecord);
            partialRecord = null;
        }
        try {
            visitor.txn(entry);
        } catch (MalformedException malformed) {
            throw unusable(file, offset, "holds a txn that cannot be read: " + malformed.getMessage());
        }
        last = zxid;
    }

    private void checkTail(LogReader reader) throws IOException {
        LogTail tail = LogTail.classify(disk, reader, maxRecordBytes);
        boolean newest = reader.file().equals(files.getLast());
        switch (tail) {
            case CLEAN -> {}
            case CUT -> {
                // Quorate truncates such a tail at startup. ZooKeeper leaves it and starts a new file.
                partialRecord = reader.file() + " has a record that was cut off at byte " + reader.validBytes();
                if (newest) {
                    throw StorageFailure.unusable(partialRecord);
                }
            }
            case SCATTERED, DAMAGED -> throw damaged(reader);
        }
    }

    /// The failure for a record that was complete and has been corrupted.
    static StorageFailure damaged(LogReader reader) {
        return unusable(reader.file(), reader.validBytes(), "is damaged: " + reader.problem());
    }

    private static StorageFailure unusable(LogFile file, long offset, String problem) {
        return StorageFailure.unusable("the log file " + file + " " + problem + ", at byte " + offset);
    }
}
