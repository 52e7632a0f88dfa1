package io.quorate.storage.log;

import io.quorate.model.OpCode;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.storage.Disk;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.zip.Adler32;
import org.jspecify.annotations.Nullable;

/// Parses one log file, up to the first offset without a valid record. {@link LogTail} decides whether that offset is
/// the clean end, a torn tail or damage.
public final class LogReader implements Closeable {
    /// The record limit for tools, which do not know the server's `jute.maxbuffer`: 64 MiB, which is enough for almost
    /// any server, or twice the `jute.maxbuffer` of this process if that is more.
    public static final int TOOL_MAX_RECORD_BYTES =
            Math.clamp(2L * Integer.getInteger("jute.maxbuffer", 0), 64 << 20, Integer.MAX_VALUE - (16 << 20));

    private static final int MIN_BUFFER_BYTES = 8 * 1024;
    private static final int BUFFER_BYTES = 256 * 1024;
    private static final int TXN_HEADER_BYTES = 32;
    private static final int TYPE_AT = 28;

    /// @param bytes the encoded txn; the caller may keep the array
    /// @param endOffset the offset of the next record
    public record Entry(Zxid zxid, byte[] bytes, long endOffset) {
        /// Whether this is an error txn, which changes nothing.
        boolean isFailure() {
            return ByteBuffer.wrap(bytes).getInt(TYPE_AT) == OpCode.ERROR.code();
        }
    }

    private final LogFile file;
    private final int maxRecordBytes;
    private final InputStream in;
    private long validBytes;
    private Zxid previous = Zxid.ZERO;
    private int version;
    private @Nullable String problem;
    private boolean malformed;

    // The header of the current record.
    private long checksum;
    private int length;

    private LogReader(LogFile file, int maxRecordBytes, InputStream in) {
        this.file = file;
        this.maxRecordBytes = maxRecordBytes;
        this.in = in;
    }

    public static LogReader open(Disk disk, LogFile file, int maxRecordBytes) throws IOException {
        return openAt(disk, file, 0, maxRecordBytes);
    }

    /// @param offset of a record; 0 to begin with the header
    public static LogReader openAt(Disk disk, LogFile file, long offset, int maxRecordBytes) throws IOException {
        InputStream raw = disk.read(file.path(), offset);
        try {
            // For the tiny files of simulations, zeroing a full-size buffer takes a third of the recovery time.
            int bufferBytes = Math.clamp(raw.available(), MIN_BUFFER_BYTES, BUFFER_BYTES);
            LogReader reader = new LogReader(file, maxRecordBytes, new BufferedInputStream(raw, bufferBytes));
            reader.validBytes = offset;
            if (offset == 0) {
                reader.readHeader();
            }
            return reader;
        } catch (IOException failure) {
            raw.close();
            throw failure;
        }
    }

    LogFile file() {
        return file;
    }

    /// The offset after the last record that {@link #next} has returned; 0 if the header is invalid.
    public long validBytes() {
        return validBytes;
    }

    /// The last zxid before this file; {@link Zxid#ZERO} if the header does not have it.
    public Zxid previous() {
        return previous;
    }

    /// Why there is no record at {@link #validBytes()}, for error messages.
    public String problem() {
        return problem == null ? "nothing is wrong" : problem;
    }

    /// The next valid record; null if there is none.
    public @Nullable Entry next() throws IOException {
        byte[] bytes = nextUnverified();
        if (bytes == null) {
            return null;
        }
        long found = checksumOf(bytes);
        if (found != checksum) {
            problem = "the checksum of the record of " + length + " bytes is 0x" + Long.toHexString(found)
                    + ", expected 0x" + Long.toHexString(checksum);
            return null;
        }
        validBytes += LogFile.RECORD_HEADER_BYTES + length + 1;
        return new Entry(zxidOf(bytes), bytes, validBytes);
    }

    /// Reads past damage, to tell an operator how much a cut loses. Skips records with a wrong checksum, and ends at a
    /// damaged length.
    ///
    /// @return the highest zxid that the file is known to have had
    public Zxid lastIntactZxid() throws IOException {
        Zxid last = file.first();
        for (byte[] txn = nextUnverified(); txn != null; txn = nextUnverified()) {
            if (checksumOf(txn) == checksum) {
                last = Zxid.max(last, zxidOf(txn));
            }
        }
        return last;
    }

    static long checksumOf(byte[] txn) {
        Adler32 adler = new Adler32();
        adler.update(txn);
        return adler.getValue();
    }

    static Zxid zxidOf(byte[] txn) {
        return new Zxid(ByteBuffer.wrap(txn).getLong(TxnCodec.ZXID_OFFSET));
    }

    /// The txn of the next complete record, without verifying its {@link #checksum()}; null if there is none.
    byte @Nullable [] nextUnverified() throws IOException {
        if (problem != null) {
            return null;
        }
        if (!readRecordHeader()) {
            return end("the file ends");
        }
        if (length == 0) {
            return end("the length of the record is 0");
        }
        if (length < TXN_HEADER_BYTES || length > maxRecordBytes) {
            malformed = true;
            return end("the length of the record is " + length + ", expected " + TXN_HEADER_BYTES + " to "
                    + maxRecordBytes);
        }
        byte[] bytes = in.readNBytes(length);
        malformed = in.read() != LogFile.END_OF_RECORD;
        return malformed ? end("the record of " + length + " bytes is not complete") : bytes;
    }

    /// Skips the next record, which may exceed the size limit, without loading it into memory. Verifies the checksum
    /// only if the record exceeds the limit.
    ///
    /// @return the length of the record; 0 if there is none, or it is damaged
    public int skip() throws IOException {
        if (!readRecordHeader() || length <= 0) {
            return 0;
        }
        boolean oversized = length > maxRecordBytes;
        Adler32 adler = new Adler32();
        byte[] chunk = new byte[Math.min(length, MIN_BUFFER_BYTES)];
        for (int left = length; left > 0; ) {
            int read = in.read(chunk, 0, Math.min(left, chunk.length));
            if (read < 0) {
                return 0;
            }
            if (oversized) {
                adler.update(chunk, 0, read);
            }
            left -= read;
        }
        return in.read() == LogFile.END_OF_RECORD && (!oversized || adler.getValue() == checksum) ? length : 0;
    }

    /// The checksum field of the last record that was read.
    long checksum() {
        return checksum;
    }

    /// Whether reading stopped at a record with an invalid length or without its end marker.
    boolean isMalformed() {
        return malformed;
    }

    int version() {
        return version;
    }

    private boolean readRecordHeader() throws IOException {
        byte[] head = in.readNBytes(LogFile.RECORD_HEADER_BYTES);
        if (head.length < LogFile.RECORD_HEADER_BYTES) {
            return false;
        }
        checksum = ByteBuffer.wrap(head).getLong();
        length = ByteBuffer.wrap(head).getInt(Long.BYTES);
        return true;
    }

    private void readHeader() throws IOException {
        byte[] header = in.readNBytes(LogFile.HEADER_BYTES);
        if (header.length < LogFile.HEADER_BYTES) {
            problem = "the header has " + header.length + " bytes, expected " + LogFile.HEADER_BYTES;
        } else if (ByteBuffer.wrap(header).getInt() != LogFile.MAGIC) {
            problem = "the header begins with 0x"
                    + Integer.toHexString(ByteBuffer.wrap(header).getInt()) + ", expected 0x"
                    + Integer.toHexString(LogFile.MAGIC);
        } else {
            validBytes = LogFile.HEADER_BYTES;
            version = ByteBuffer.wrap(header).getInt(Integer.BYTES);
            previous = new Zxid(ByteBuffer.wrap(header).getLong(Long.BYTES));
        }
    }

    private byte @Nullable [] end(String reason) {
        problem = reason;
        return null;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
