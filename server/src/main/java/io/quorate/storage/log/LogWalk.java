package io.quorate.storage.log;

import io.quorate.model.Zxid;
import io.quorate.protocol.MalformedException;
import io.quorate.storage.Disk;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.StorageFailure.Kind;
import io.quorate.storage.log.LogReader.Entry;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the log after a snapshot and checks that it has no gaps. A state with a gap must never be served, as
/// it would spread to other servers.
public final class LogWalk {
    private static final Logger LOG = LoggerFactory.getLogger(LogWalk.class);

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
        boolean isRepetition(Entry entry);
    }

    private final Disk disk;
    private final List<LogFile> files;
    private final int maxRecordBytes;
    private final Visitor visitor;
    private final Zxid base;
    private Zxid last;

    /// Describes a partial record at the end of an older file, until the next txn shows whether a txn was lost.
    private @Nullable String cutOff;

    /// @param base the zxid of the snapshot
    public LogWalk(Disk disk, List<LogFile> files, int maxRecordBytes, Zxid base, Visitor visitor) {
        this.disk = disk;
        this.files = files;
        this.maxRecordBytes = maxRecordBytes;
        this.base = base;
        this.visitor = visitor;
        this.last = base;
    }

    /// @return the last zxid of the history
    public Zxid walk() throws IOException {
        int firstNeeded = 0;
        for (int i = 0; i < files.size(); i++) {
            if (files.get(i).first().isAtMost(base.next())) {
                firstNeeded = i;
            }
        }
        // Also read the preceding file, for txns that learners may need. Errors in that file are ignored.
        for (int i = Math.max(0, firstNeeded - 1); i < files.size(); i++) {
            walk(files.get(i), i >= firstNeeded);
        }
        return last;
    }

    private void walk(LogFile file, boolean needed) throws IOException {
        try (LogReader reader = LogReader.open(disk, file, maxRecordBytes)) {
            if (needed) {
                checkLink(reader);
            }
            long offset = reader.goodUntil();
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
            throw refuse(
                    file,
                    LogFile.HEADER_BYTES,
                    "begins with the txn " + entry.zxid() + ", expected " + file.first() + " from its name");
        }
    }

    private void checkLink(LogReader reader) {
        Zxid previous = reader.previous();
        if (previous.isAfter(base) && !previous.equals(last)) {
            throw refuse(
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
            if (!entry.isFailure() && !visitor.isRepetition(entry)) {
                throw refuse(file, offset, "holds a second txn " + zxid + " after " + last);
            }
            LOG.warn("{} holds a second txn {} at byte {}, which is ignored", file, zxid, offset);
            return;
        }
        if (!zxid.follows(last)) {
            throw refuse(file, offset, "continues with the txn " + zxid + " after " + last + ": txns are missing");
        }
        if (cutOff != null) {
            if (!zxid.equals(last.next())) {
                throw new StorageFailure(
                        Kind.UNUSABLE_DATA, cutOff + "; the log continues with " + zxid + ", so a txn may be missing");
            }
            LOG.warn("{}; it was written again", cutOff);
            cutOff = null;
        }
        try {
            visitor.txn(entry);
        } catch (MalformedException malformed) {
            throw refuse(file, offset, "holds a txn that cannot be read: " + malformed.getMessage());
        }
        last = zxid;
    }

    private void checkTail(LogReader reader) throws IOException {
        LogTail tail = LogTail.judge(disk, reader, maxRecordBytes);
        boolean newest = reader.file().equals(files.getLast());
        switch (tail) {
            case CLEAN -> {}
            case CUT -> {
                // Quorate truncates such a tail at startup. ZooKeeper leaves it and starts a new file.
                cutOff = reader.file() + " has a record that was cut off at byte " + reader.goodUntil();
                if (newest) {
                    throw new StorageFailure(Kind.UNUSABLE_DATA, cutOff);
                }
            }
            case SCATTERED, DAMAGED -> throw damaged(reader);
        }
    }

    /// The failure for a record that was complete and has been corrupted.
    static StorageFailure damaged(LogReader reader) {
        return refuse(reader.file(), reader.goodUntil(), "is damaged: " + reader.complaint());
    }

    private static StorageFailure refuse(LogFile file, long offset, String what) {
        return new StorageFailure(Kind.UNUSABLE_DATA, "the log file " + file + " " + what + ", at byte " + offset);
    }
}
