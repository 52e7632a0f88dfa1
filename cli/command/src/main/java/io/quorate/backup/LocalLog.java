package io.quorate.backup;

import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.storage.inspection.DataFileReader;
import io.quorate.storage.log.LogFile;
import io.quorate.storage.log.LogReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/// Copies txns from the log files of a server on this machine, where the leader sends a snapshot in their place.
/// ZooKeeper's leaders do so whenever that is cheaper.
///
/// The files may have txns that were never committed, and holes. So each txn must come right after the chapter's last
/// one in them, its digest must agree, and the txns count only when the leader has confirmed the last of them.
final class LocalLog {
    private final ChapterWriter chapter;
    private final Zxid upTo;
    private final Consumer<LoggedTxn> copied;
    private boolean done;

    /// Where the log ended before the txn that is read next.
    private Zxid previous = Zxid.ZERO;

    private LocalLog(ChapterWriter chapter, Zxid upTo, Consumer<LoggedTxn> copied) {
        this.chapter = chapter;
        this.upTo = upTo;
        this.copied = copied;
    }

    /// @param directory with the log files; need not exist or be readable
    /// @return whether the chapter has grown
    static boolean copy(Path directory, ChapterWriter chapter, Zxid upTo, Consumer<LoggedTxn> copied)
            throws IOException {
        Zxid before = chapter.last();
        List<LogFile> files = Files.isReadable(directory) ? LogFile.in(Chapter.DISK, directory) : List.of();
        LocalLog log = new LocalLog(chapter, upTo, copied);
        try {
            for (int i = 0; i < files.size() && !log.done; i++) {
                boolean isOld = i + 1 < files.size() && files.get(i + 1).first().isAtMost(before);
                if (!isOld) {
                    log.read(files.get(i));
                }
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        return chapter.last().isAfter(before);
    }

    private void read(LogFile file) {
        try (LogReader header = LogReader.open(Chapter.DISK, file, DataFileReader.LONGEST_RECORD_BYTES)) {
            // ZooKeeper's files do not say it.
            previous = header.previous().equals(Zxid.ZERO) ? previous : header.previous();
            // What follows a damaged or unfinished record does not continue the chapter, so it need not be told.
            DataFileReader.End unused = new DataFileReader(Chapter.DISK).read(file.path(), this::append);
        } catch (IOException ignored) {
            // Purged meanwhile, or not this user's to read: the leader's snapshot takes its place.
            done = true;
        }
    }

    private void append(LoggedTxn txn) {
        boolean isNext = previous.equals(chapter.last())
                || txn.zxid().equals(chapter.last().next());
        previous = txn.zxid();
        if (done || txn.zxid().isAtMost(chapter.last())) {
            return;
        }
        try {
            done = !isNext
                    || txn.zxid().isAfter(upTo)
                    || !HistoryReplay.hasDigest(txn)
                    || chapter.append(txn, false) != null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        copied.accept(txn);
    }
}
