package io.quorate.storage.log;

import io.quorate.model.Zxid;
import io.quorate.storage.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A file of the txn log, named by the zxid of its first record.
///
/// ```
/// file    int magic "ZKLG" ; int version 2 ; long previous ; record ... ; zeros
/// record  long Adler-32 of the entry ; int length ; entry ; byte 'B'
/// ```
///
/// `previous` is ZooKeeper's `dbid`, which ZooKeeper always sets to 0 and ignores. Quorate stores the last zxid
/// before the file there; 0 means unknown. Without it, a missing file at the end of an epoch could not be
/// detected, because the counter restarts in the next epoch.
public record LogFile(Zxid first, Path path) {
    public static final String PREFIX = "log.";

    /// Precedes the name while a stopped server hides the file from ZooKeeper.
    public static final String PARKED = "parked.";

    static final int MAGIC = 0x5A4B4C47;
    static final int VERSION = 2;
    public static final int HEADER_BYTES = 16;

    /// The checksum and the length that precede an entry.
    public static final int RECORD_HEADER_BYTES = 12;

    public static final byte END_OF_RECORD = 0x42;

    /// The maximum number of bytes between two syncs, not counting the record that crosses the limit. A crash
    /// cannot tear more than that, so a bad record further from the end is damage.
    static final int BATCH_BYTES = 1 << 20;

    public static LogFile named(Path directory, Zxid first) {
        return new LogFile(first, directory.resolve(PREFIX + Long.toHexString(first.value())));
    }

    /// All log files of `directory`, oldest first.
    public static List<LogFile> in(Disk disk, Path directory) throws IOException {
        List<LogFile> files = new ArrayList<>();
        List<String> names = disk.list(directory);
        for (String name : names) {
            boolean isParked = name.startsWith(PARKED) && !names.contains(name.substring(PARKED.length()));
            Zxid first = parseZxid(isParked ? PARKED + PREFIX : PREFIX, name);
            if (first != null) {
                files.add(new LogFile(first, directory.resolve(name)));
            }
        }
        files.sort(Comparator.comparing(LogFile::first));
        return files;
    }

    public boolean isParked() {
        return String.valueOf(path.getFileName()).startsWith(PARKED);
    }

    /// The index of the file in which to look for `zxid`: the last that begins at or before it, or else 0.
    ///
    /// @param files oldest first
    public static int indexFor(List<LogFile> files, Zxid zxid) {
        int index = Math.max(0, files.size() - 1);
        while (index > 0 && files.get(index).first().isAfter(zxid)) {
            index--;
        }
        return index;
    }

    /// The header of a file whose first txn follows `previous`.
    public static byte[] headerAfter(Zxid previous) {
        return header(VERSION, previous);
    }

    static byte[] header(int version, Zxid previous) {
        return ByteBuffer.allocate(HEADER_BYTES)
                .putInt(MAGIC)
                .putInt(version)
                .putLong(previous.value())
                .array();
    }

    /// The maximum size of a torn tail.
    static long maxTornBytes(int maxRecordBytes) {
        return (long) HEADER_BYTES + BATCH_BYTES + RECORD_HEADER_BYTES + maxRecordBytes + 1;
    }

    /// Parses the hexadecimal zxid after `prefix`; null if `name` has another form. The highest epoch is 2^31 -
    /// 1, so a value with the top bit set is not a zxid. ZooKeeper ignores such names too.
    public static @Nullable Zxid parseZxid(String prefix, String name) {
        if (!name.startsWith(prefix)) {
            return null;
        }
        try {
            long zxid = Long.parseUnsignedLong(name.substring(prefix.length()), 16);
            return zxid < 0 ? null : new Zxid(zxid);
        } catch (NumberFormatException ignored) {
            return null;
        }
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
