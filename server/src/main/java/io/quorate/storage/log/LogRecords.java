package io.quorate.storage.log;

import io.quorate.model.Zxid;
import io.quorate.protocol.MalformedException;
import io.quorate.storage.RealDisk;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// Lists the records of one log file for tools that dump or repair it, including records with a wrong checksum.
public final class LogRecords implements Closeable {
    /// @param checksum the checksum that is stored in the file
    public record Entry(long checksum, byte[] txn) {
        public boolean hasValidChecksum() {
            return checksum == computeChecksum();
        }

        public Zxid zxid() {
            return LogReader.zxidOf(txn);
        }

        public long computeChecksum() {
            return LogReader.checksumOf(txn);
        }
    }

    private final LogReader reader;

    private LogRecords(LogReader reader) {
        this.reader = reader;
    }

    /// @throws MalformedException if the file has no valid header
    public static LogRecords open(Path file) throws IOException {
        LogReader reader =
                LogReader.open(new RealDisk(), new LogFile(Zxid.ZERO, file), LogReader.TOOL_MAX_RECORD_BYTES);
        if (reader.validBytes() == 0) {
            reader.close();
            throw new MalformedException(reader.problem());
        }
        return new LogRecords(reader);
    }

    public int version() {
        return reader.version();
    }

    /// The header field that ZooKeeper calls `dbid`; see {@link LogFile}.
    public long dbid() {
        return reader.previous().value();
    }

    /// The next record; null after the last one.
    ///
    /// @throws MalformedException if the record is incomplete, or its length is invalid
    public @Nullable Entry next() throws IOException {
        byte[] txn = reader.nextUnverified();
        if (reader.isMalformed()) {
            throw new MalformedException(reader.problem());
        }
        return txn == null ? null : new Entry(reader.checksum(), txn);
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}
