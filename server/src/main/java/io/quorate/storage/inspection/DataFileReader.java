package io.quorate.storage.inspection;

import io.quorate.model.Zxid;
import io.quorate.protocol.MalformedException;
import io.quorate.protocol.snapshot.SnapshotSink;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.storage.Disk;
import io.quorate.storage.log.LogFile;
import io.quorate.storage.log.LogReader;
import io.quorate.storage.log.LogReader.Entry;
import io.quorate.storage.log.LogTail;
import io.quorate.storage.snapshot.SnapshotFile;
import io.quorate.storage.snapshot.SnapshotForm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Reads the txns and snapshots of a server for tools, and changes nothing. If a server is using the same
/// directories, its newest txns may be missing.
public record DataFileReader(Disk disk) {
    /// The record limit for tools, which do not know the server's `jute.maxbuffer`.
    public static final int MAX_RECORD_BYTES = LogReader.TOOL_MAX_RECORD_BYTES;

    /// The log files of `directory`, the oldest first.
    public List<Path> logs(Path directory) throws IOException {
        return LogFile.in(disk, directory).stream().map(LogFile::path).toList();
    }

    /// How a log file ends.
    ///
    /// @param problem a message for the user; empty if the file ends cleanly
    public record End(LogTail tail, String problem) {
        private static final End CLEAN = new End(LogTail.CLEAN, "");
    }

    /// Passes each txn of a log file to `reader`, in order.
    public End read(Path log, Consumer<LoggedTxn> reader) throws IOException {
        try (LogReader records = LogReader.open(disk, new LogFile(Zxid.ZERO, log), MAX_RECORD_BYTES)) {
            for (Entry entry = records.next(); entry != null; entry = records.next()) {
                try {
                    reader.accept(TxnCodec.decode(entry.bytes()));
                } catch (MalformedException malformed) {
                    return new End(
                            LogTail.DAMAGED,
                            log + ": the txn " + entry.zxid() + " cannot be read: " + malformed.getMessage());
                }
            }
            LogTail tail = LogTail.classify(disk, records, MAX_RECORD_BYTES);
            return tail == LogTail.CLEAN
                    ? End.CLEAN
                    : new End(tail, log + ": at byte " + records.validBytes() + ", " + records.problem());
        }
    }

    /// Reads a snapshot file with any name. The suffix of the name determines the compression.
    ///
    /// @return the zxid in the name; {@link Zxid#ZERO} if there is none
    /// @throws MalformedException if the snapshot is damaged
    public Zxid read(Path snapshot, SnapshotSink sink) throws IOException {
        String name = snapshot.getFileName().toString();
        SnapshotFile named = SnapshotFile.of(snapshot.resolveSibling(""), SnapshotFile.PREFIX, name);
        Zxid zxid = named == null ? Zxid.ZERO : named.zxid();
        new SnapshotFile(zxid, snapshot, SnapshotForm.Compression.of(name)).read(disk, MAX_RECORD_BYTES, sink);
        return zxid;
    }

    /// Reads the newest complete snapshot of `directory` that is not after `zxid`.
    ///
    /// @return the zxid of that snapshot; empty if there is none
    public Optional<Zxid> readSnapshotAtOrBefore(Path directory, Zxid zxid, SnapshotSink sink) throws IOException {
        for (SnapshotFile file : SnapshotFile.in(disk, directory)) {
            if (file.zxid().isAtMost(zxid) && file.isComplete(disk)) {
                file.read(disk, MAX_RECORD_BYTES, sink);
                return Optional.of(file.zxid());
            }
        }
        return Optional.empty();
    }
}
