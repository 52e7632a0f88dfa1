package io.quorate.storage.log;

import io.quorate.model.Zxid;
import io.quorate.storage.RestrictedFiles;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;

/// Writes a new log file with records from another one. The file is not preallocated.
public final class LogCopy implements Closeable {
    private final DataOutputStream out;

    private LogCopy(DataOutputStream out) {
        this.out = out;
    }

    /// @throws java.nio.file.FileAlreadyExistsException if `file` exists
    public static LogCopy create(Path file, LogRecords source) throws IOException {
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(RestrictedFiles.create(file)));
        out.write(LogFile.header(source.version(), new Zxid(source.dbid())));
        return new LogCopy(out);
    }

    public void add(LogRecords.Entry entry) throws IOException {
        out.writeLong(entry.checksum());
        out.writeInt(entry.txn().length);
        out.write(entry.txn());
        out.writeByte(LogFile.END_OF_RECORD);
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
