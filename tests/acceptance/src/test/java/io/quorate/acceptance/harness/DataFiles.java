package io.quorate.acceptance.harness;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.Adler32;

/// Reads and corrupts a server's data files. Corrupt them only while the server is stopped.
///
/// @param directory the `dataDir`
public record DataFiles(Path directory) {
    private static final int LOG_HEADER_BYTES = 16;

    /// A record of a log file: `long checksum, int length, entry, byte 'B'`.
    public record LogRecord(Path file, int offset, int length) {
        private static final int HEAD_BYTES = 12;

        public int lengthField() {
            return offset + 8;
        }

        /// `long session, int cxid, long zxid, long time, int type`, then the body.
        public int entry() {
            return offset + HEAD_BYTES;
        }

        public int body() {
            return entry() + 32;
        }

        public int endOfRecord() {
            return entry() + length;
        }
    }

    public Path myId() {
        return directory.resolve("myid");
    }

    public Path acceptedEpoch() {
        return versionTwo().resolve("acceptedEpoch");
    }

    public Path currentEpoch() {
        return versionTwo().resolve("currentEpoch");
    }

    public Path versionTwo() {
        return directory.resolve("version-2");
    }

    /// Oldest first.
    public List<Path> logs() {
        return named("log.");
    }

    /// Oldest first.
    public List<Path> snapshots() {
        return named("snapshot.");
    }

    private List<Path> named(String prefix) {
        try (Stream<Path> files = Files.list(versionTwo())) {
            return files.filter(file -> file.getFileName().toString().startsWith(prefix))
                    .sorted(Comparator.comparingLong(DataFiles::zxid))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot list " + versionTwo(), e);
        }
    }

    /// The zxid in the name of a log or snapshot, which may end with a compression suffix.
    public static long zxid(Path file) {
        return Long.parseUnsignedLong(file.getFileName().toString().split("\\.", -1)[1], 16);
    }

    /// The positions of the records in a log file. Checksums are not verified.
    public static List<LogRecord> records(Path log) {
        ByteBuffer bytes = ByteBuffer.wrap(content(log));
        var places = new ArrayList<LogRecord>();
        int offset = LOG_HEADER_BYTES;
        while (offset + LogRecord.HEAD_BYTES < bytes.limit() && bytes.getInt(offset + Long.BYTES) > 0) {
            var place = new LogRecord(log, offset, bytes.getInt(offset + Long.BYTES));
            places.add(place);
            offset = place.endOfRecord() + 1;
        }
        return places;
    }

    /// The serialized txns of a log file, up to the first incomplete record.
    public static List<byte[]> entries(Path log) {
        byte[] bytes = content(log);
        return records(log).stream()
                .takeWhile(place -> isComplete(bytes, place))
                .map(place -> Arrays.copyOfRange(bytes, place.entry(), place.endOfRecord()))
                .toList();
    }

    /// A read during a server's write can see the end of a record without its beginning.
    private static boolean isComplete(byte[] bytes, LogRecord place) {
        if (place.endOfRecord() >= bytes.length || bytes[place.endOfRecord()] != 'B') {
            return false;
        }
        var checksum = new Adler32();
        checksum.update(bytes, place.entry(), place.length());
        return checksum.getValue() == ByteBuffer.wrap(bytes).getLong(place.offset());
    }

    public static byte[] content(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    /// Flips one bit and returns the file.
    public static Path flip(Path file, int offset) {
        byte[] bytes = content(file);
        bytes[offset] ^= 0x10;
        return write(file, bytes);
    }

    public static Path overwrite(Path file, int offset, byte[] with) {
        byte[] bytes = content(file);
        System.arraycopy(with, 0, bytes, offset, with.length);
        return write(file, bytes);
    }

    /// Fills the file with zeros from `offset` to its end.
    public static Path zero(Path file, int offset) {
        byte[] bytes = content(file);
        Arrays.fill(bytes, offset, bytes.length, (byte) 0);
        return write(file, bytes);
    }

    public static Path truncate(Path file, int length) {
        return write(file, Arrays.copyOf(content(file), length));
    }

    public static Path append(Path file, String text) {
        return replace(file, new String(content(file), ISO_8859_1) + text);
    }

    /// Replaces the content of the file.
    public static Path replace(Path file, String text) {
        return write(file, text.getBytes(ISO_8859_1));
    }

    public static Path remove(Path file) {
        try {
            Files.delete(file);
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete " + file, e);
        }
    }

    private static Path write(Path file, byte[] bytes) {
        try {
            return Files.write(file, bytes);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }

    /// Copies the data directory to `other`, replacing its content.
    public void copyTo(Path other) {
        Testbed.remove(other);
        try (Stream<Path> tree = Files.walk(directory)) {
            for (Path path : tree.toList()) {
                Files.copy(path, other.resolve(directory.relativize(path).toString()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot copy " + directory, e);
        }
    }
}
