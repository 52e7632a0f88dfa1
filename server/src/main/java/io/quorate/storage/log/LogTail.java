package io.quorate.storage.log;

import io.quorate.model.Zxid;
import io.quorate.storage.Disk;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.Adler32;

/// Classifies the bytes after the last readable record of a log file.
///
/// A torn tail can be distinguished from damage. The file is extended with zeros before records are written, so
/// any sector of an unsynced batch that did not reach the disk reads as zeros. At most one batch is unsynced.
public enum LogTail {
    /// Only zeros.
    CLEAN,
    /// The start of one record or of the file header, followed by zeros.
    CUT,
    /// Some sectors of an unsynced batch are missing, but later ones are present: disks reorder writes.
    SCATTERED,
    /// Anything else: the record was complete and has been corrupted.
    DAMAGED;

    private static final int SECTOR_BYTES = 512;
    private static final int SCAN_BYTES = 64 * 1024;

    /// Classifies the bytes from {@link LogReader#validBytes()} on. The reader must have returned its last record.
    public static LogTail classify(Disk disk, LogReader reader, int maxRecordBytes) throws IOException {
        long from = reader.validBytes();
        long window = LogFile.maxTornBytes(maxRecordBytes);
        try (InputStream in = disk.read(reader.file().path(), from)) {
            byte[] tail = in.readNBytes((int) window);
            int used = usedBytes(tail, tail.length);
            if (!onlyZeros(in)) {
                return DAMAGED;
            }
            if (used == 0) {
                return CLEAN;
            }
            return from == 0 ? classifyHeader(tail, used) : classifyRecord(tail, used, from, maxRecordBytes);
        }
    }

    private static LogTail classifyHeader(byte[] tail, int used) {
        byte[] header = LogFile.header(LogFile.VERSION, Zxid.ZERO);
        // The previous zxid may be any.
        int known = Math.min(used, LogFile.HEADER_BYTES - Long.BYTES);
        if (used <= LogFile.HEADER_BYTES && Arrays.mismatch(tail, 0, known, header, 0, known) < 0) {
            return CUT;
        }
        return usedBytes(tail, Math.min(SECTOR_BYTES, tail.length)) == 0 ? SCATTERED : DAMAGED;
    }

    private static LogTail classifyRecord(byte[] tail, int used, long from, int maxRecordBytes) {
        if (tail.length < LogFile.RECORD_HEADER_BYTES) {
            return CUT;
        }
        int length = ByteBuffer.wrap(tail).getInt(Long.BYTES);
        if (length < 0 || length > maxRecordBytes) {
            return DAMAGED;
        }
        int end = LogFile.RECORD_HEADER_BYTES + length;
        if (used <= end) {
            return containsRecord(tail, used, maxRecordBytes) ? DAMAGED : CUT;
        }
        boolean scattered = hasZeroedSector(tail, Math.min(end + 1, tail.length), from)
                && !checksumMatchesOtherLength(tail, used)
                && !SingleBitError.explains(tail, length);
        return scattered ? SCATTERED : DAMAGED;
    }

    /// Whether the tail contains a complete record, at its start or later. If so, the length field is
    /// corrupted, and truncating the tail would lose txns.
    private static boolean containsRecord(byte[] tail, int used, int maxRecordBytes) {
        if (checksumMatchesOtherLength(tail, used)) {
            return true;
        }
        ByteBuffer bytes = ByteBuffer.wrap(tail);
        RangeAdler32 checksums = new RangeAdler32(tail, used);
        for (int begin = 1; begin + LogFile.RECORD_HEADER_BYTES < used; begin++) {
            int maxLength = Math.min(maxRecordBytes, used - begin - LogFile.RECORD_HEADER_BYTES - 1);
            if (isRecord(bytes, begin, maxLength, checksums)) {
                return true;
            }
        }
        return false;
    }

    /// Whether the checksum at the start of `tail` matches an entry of a different length.
    private static boolean checksumMatchesOtherLength(byte[] tail, int used) {
        long expected = ByteBuffer.wrap(tail).getLong();
        Adler32 adler = new Adler32();
        int summed = LogFile.RECORD_HEADER_BYTES;
        for (int end = summed; end < used; end++) {
            if (tail[end] == LogFile.END_OF_RECORD) {
                adler.update(tail, summed, end - summed);
                summed = end;
                if (adler.getValue() == expected) {
                    return true;
                }
            }
        }
        return false;
    }

    /// Runs in constant time, because a client's data can resemble a record header every few bytes.
    private static boolean isRecord(ByteBuffer bytes, int begin, int maxLength, RangeAdler32 checksums) {
        long checksum = bytes.getLong(begin);
        int length = bytes.getInt(begin + Long.BYTES);
        // The upper 32 bits of the checksum field are zero, which rules out most offsets.
        if (checksum >>> Integer.SIZE != 0 || length <= 0 || length > maxLength) {
            return false;
        }
        int entry = begin + LogFile.RECORD_HEADER_BYTES;
        return bytes.get(entry + length) == LogFile.END_OF_RECORD && checksums.of(entry, entry + length) == checksum;
    }

    /// Whether any sector that overlaps the first `length` bytes of `tail` is all zeros. `tail` starts at
    /// `offset` in the file, and bytes before it are ignored. A record always starts with four zero bytes, so a
    /// sector with nothing else of the record is skipped.
    private static boolean hasZeroedSector(byte[] tail, int length, long offset) {
        int inFirst = SECTOR_BYTES - (int) (offset % SECTOR_BYTES);
        int begin = inFirst <= Integer.BYTES ? inFirst : 0;
        while (begin < length) {
            int inSector = SECTOR_BYTES - (int) ((offset + begin) % SECTOR_BYTES);
            int end = Math.min(begin + inSector, tail.length);
            if (Arrays.mismatch(tail, begin, end, new byte[SECTOR_BYTES], 0, end - begin) < 0) {
                return true;
            }
            begin = end;
        }
        return false;
    }

    /// The length without trailing zeros.
    private static int usedBytes(byte[] bytes, int length) {
        int used = length;
        while (used > 0 && bytes[used - 1] == 0) {
            used--;
        }
        return used;
    }

    private static boolean onlyZeros(InputStream in) throws IOException {
        int first = in.read();
        if (first != 0) {
            return first < 0;
        }
        byte[] zeros = new byte[SCAN_BYTES];
        byte[] chunk = new byte[SCAN_BYTES];
        for (int read = in.read(chunk); read > 0; read = in.read(chunk)) {
            if (Arrays.mismatch(chunk, 0, read, zeros, 0, read) >= 0) {
                return false;
            }
        }
        return true;
    }
}
