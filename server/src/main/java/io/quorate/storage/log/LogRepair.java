package io.quorate.storage.log;

import io.quorate.model.Zxid;
import io.quorate.storage.Disk;
import io.quorate.storage.log.LogReader.Entry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Repairs the end of the log after a crash: truncates a torn tail, and makes the readable records durable.
/// Changes only the newest file that has records, and deletes newer files without any.
public record LogRepair(Disk disk, Path directory, LogSettings settings) {
    private static final Logger LOG = LoggerFactory.getLogger(LogRepair.class);

    /// @param knownDurable a txn that no crash can have torn; {@link Zxid#ZERO} if none is known
    /// @throws StorageFailure if the newest file is damaged
    public void repair(Zxid knownDurable) throws IOException {
        List<LogFile> files = LogFile.in(disk, directory);
        for (LogFile newest : files.reversed()) {
            if (repairIfNotEmpty(newest, knownDurable)) {
                return;
            }
            LOG.warn("The log file {} holds no txn and is removed", newest);
            disk.delete(newest.path());
            disk.syncDirectory(directory);
        }
    }

    private boolean repairIfNotEmpty(LogFile file, Zxid knownDurable) throws IOException {
        long validBytes;
        LogTail tail;
        try (LogReader reader = LogReader.open(disk, file, settings.maxRecordBytes())) {
            Zxid last = Zxid.ZERO;
            for (Entry entry = reader.next(); entry != null; entry = reader.next()) {
                last = entry.zxid();
            }
            validBytes = reader.validBytes();
            tail = LogTail.classify(disk, reader, settings.maxRecordBytes());
            boolean looksTorn = tail != LogTail.CLEAN || validBytes <= LogFile.HEADER_BYTES;
            boolean wasDurable = file.first().isAtMost(knownDurable) && knownDurable.isAfter(last);
            if (tail == LogTail.DAMAGED || (looksTorn && wasDurable)) {
                throw LogReplayer.damaged(reader);
            }
        }
        if (validBytes <= LogFile.HEADER_BYTES) {
            return false;
        }
        if (tail != LogTail.CLEAN) {
            LOG.warn(
                    "The log file {} was being written when the server stopped; truncating it at byte {}",
                    file,
                    validBytes);
        }
        rewriteTail(file, validBytes, tail != LogTail.CLEAN);
        return true;
    }

    /// Makes the records that were read durable, since recovery reports them as such. After a failed sync, the
    /// page cache may treat unwritten pages as clean, so only a rewrite is sure to reach the disk. The bytes
    /// are the same, so a crash during the rewrite is harmless.
    private void rewriteTail(LogFile file, long validBytes, boolean truncate) throws IOException {
        long from = Math.max(0, validBytes - LogFile.maxTornBytes(settings.maxRecordBytes()));
        byte[] end = disk.readBytes(file.path(), from, (int) (validBytes - from));
        try (Disk.Output output = disk.open(file.path(), from)) {
            if (truncate) {
                output.truncateTo(validBytes);
            }
            output.write(end, 0, end.length);
            output.sync();
        }
    }
}
