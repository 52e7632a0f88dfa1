package io.quorate.storage.log;

import io.quorate.model.Zxid;
import io.quorate.storage.Disk;
import io.quorate.storage.log.LogReader.Entry;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Reads a range of this server's history from the log files, and verifies that it has no gaps.
///
/// Learners treat these txns as committed, so none may be missing, and none may be from an abandoned history.
/// Within a file, each txn must follow the previous one. The header of each file holds the last zxid before the
/// file, and the previous file must end there. ZooKeeper's files lack this field, and after a snapshot from a
/// leader they may contain uncommitted txns followed by a gap. So they are never used.
///
/// The files may grow, be purged or be damaged meanwhile: any mismatch ends the read. Any thread may read.
public final class HistoryReader implements Closeable {
    private final Disk disk;
    private final ArrayDeque<LogFile> files;
    private final int maxRecordBytes;
    private final @Nullable Path beginning;
    private final Zxid from;
    private final Zxid upTo;
    private final Consumer<LogFile> suspects;
    private @Nullable LogReader reader;

    /// The file that is to blame if the history does not continue.
    private @Nullable LogFile suspect;

    /// The last zxid that has been verified.
    private Zxid last = Zxid.UNKNOWN;

    private Zxid before = Zxid.UNKNOWN;

    /// Reads the txns after `from`, up to `upTo`. `from` need not be in the log; `upTo` must be a later, durable txn.
    ///
    /// @param files all log files, oldest first
    /// @param beginning the first file of the history, if this process created it; its header has no previous zxid
    HistoryReader(
            Disk disk,
            List<LogFile> files,
            int maxRecordBytes,
            @Nullable Path beginning,
            Zxid from,
            Zxid upTo,
            Consumer<LogFile> suspects) {
        this.disk = disk;
        this.files = new ArrayDeque<>(files.subList(LogFile.indexFor(files, from), files.size()));
        this.maxRecordBytes = maxRecordBytes;
        this.beginning = beginning;
        this.from = from;
        this.upTo = upTo;
        this.suspects = suspects;
    }

    /// The next txn; null once `upTo` has been returned.
    ///
    /// @throws IOException if the log has a gap or cannot be verified
    public @Nullable Entry next() throws IOException {
        try {
            return read();
        } catch (IOException failure) {
            if (suspect != null) {
                suspects.accept(suspect);
            }
            throw failure;
        }
    }

    private @Nullable Entry read() throws IOException {
        while (!last.equals(upTo)) {
            LogReader current = reader == null ? nextFile() : reader;
            Entry entry = current.next();
            if (entry == null) {
                close();
                continue;
            }
            Zxid zxid = entry.zxid();
            if (!zxid.follows(last) || zxid.isAfter(upTo)) {
                throw new IOException("the log file " + current.file() + " continues with " + zxid + " after " + last);
            }
            last = zxid;
            if (zxid.isAfter(from)) {
                return entry;
            }
            before = zxid;
        }
        return null;
    }

    /// The last txn that is not after `from`; {@link Zxid#ZERO} if the history starts there. Valid once
    /// {@link #next} has returned a txn.
    public Zxid before() {
        return before;
    }

    private LogReader nextFile() throws IOException {
        LogFile file = files.poll();
        if (file == null) {
            throw new IOException(
                    last.equals(Zxid.UNKNOWN) ? "there are no log files" : "the log files end after " + last);
        }
        LogReader opened = LogReader.open(disk, file, maxRecordBytes);
        reader = opened;
        if (opened.validBytes() == 0) {
            suspect = file;
        }
        Zxid previous = opened.previous();
        if (previous.equals(Zxid.ZERO) && !file.path().equals(beginning)) {
            throw new IOException("the log file " + file + " does not record the previous zxid");
        }
        if (last.equals(Zxid.UNKNOWN)) {
            if (previous.isAfter(from)) {
                throw new IOException("the log files begin after " + previous);
            }
            last = previous;
            before = previous;
        } else if (!previous.equals(last)) {
            throw new IOException("the log file " + file + " was created when the log ended at " + previous
                    + ", but the file before it ends at " + last);
        }
        suspect = file;
        return opened;
    }

    @Override
    public void close() throws IOException {
        LogReader current = reader;
        reader = null;
        if (current != null) {
            current.close();
        }
    }
}
