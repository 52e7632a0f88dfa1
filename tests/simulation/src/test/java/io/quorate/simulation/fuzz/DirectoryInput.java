package io.quorate.simulation.fuzz;

import io.quorate.model.Zxid;
import io.quorate.protocol.JuteReader;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.MalformedException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/// Encodes the files of a data directory as one fuzz input:
///
/// ```
/// byte flags ; { byte kind ; long zxid ; buffer content }...
/// ```
///
/// The zxid becomes part of the file name. For some kinds, valid checksums are added to the content.
record DirectoryInput(SortedMap<String, byte[]> files, boolean trustsLogAlone, long inflatedBytes) {
    private static final int MAX_FILES = 6;
    private static final int PADDING_BYTES = 4096;
    private static final int MAX_INFLATED_BYTES = 1 << 22;

    enum Kind {
        /// A log file, byte for byte.
        LOG("log."),
        /// Txns, to which checksums are added.
        TXNS("log."),
        /// Txns with checksums, followed by zeros.
        PADDED_TXNS("log."),
        SNAPSHOT("snapshot."),
        SNAPSHOT_GZIP("snapshot."),
        SNAPSHOT_SNAPPY("snapshot."),
        /// The body of a snapshot, to which the header and checksums are added.
        BODY("snapshot."),
        BODY_GZIP("snapshot."),
        ACCEPTED_EPOCH("acceptedEpoch"),
        CURRENT_EPOCH("currentEpoch");

        private final String prefix;

        Kind(String prefix) {
            this.prefix = prefix;
        }

        /// The kind of an uncompressed file with this name; null for other files.
        static @Nullable Kind ofFileName(String name) {
            for (Kind kind : List.of(LOG, SNAPSHOT, ACCEPTED_EPOCH, CURRENT_EPOCH)) {
                if (name.startsWith(kind.prefix)) {
                    return kind;
                }
            }
            return null;
        }

        /// The zxid in a file name; zero if there is none.
        static Zxid zxidIn(String name) {
            int dot = name.indexOf('.');
            return dot < 0 ? Zxid.ZERO : new Zxid(Long.parseUnsignedLong(name.substring(dot + 1), 16));
        }

        String name(long zxid) {
            return switch (this) {
                case LOG, TXNS, PADDED_TXNS, SNAPSHOT, BODY -> prefix + Long.toHexString(zxid);
                case SNAPSHOT_GZIP, BODY_GZIP -> prefix + Long.toHexString(zxid) + ".gz";
                case SNAPSHOT_SNAPPY -> prefix + Long.toHexString(zxid) + ".snappy";
                case ACCEPTED_EPOCH, CURRENT_EPOCH -> prefix;
            };
        }

        byte[] file(byte[] content, long zxid) {
            return switch (this) {
                case LOG, SNAPSHOT, SNAPSHOT_GZIP, SNAPSHOT_SNAPPY, ACCEPTED_EPOCH, CURRENT_EPOCH -> content;
                case TXNS -> Checksums.log(content);
                case PADDED_TXNS -> padded(Checksums.log(content));
                case BODY -> Checksums.snapshot(content, new Zxid(zxid));
                case BODY_GZIP -> gzip(Checksums.snapshot(content, new Zxid(zxid)));
            };
        }

        boolean isGzip() {
            return this == SNAPSHOT_GZIP || this == BODY_GZIP;
        }
    }

    static DirectoryInput of(byte[] input) {
        SortedMap<String, byte[]> files = new TreeMap<>();
        boolean trusts = false;
        long inflated = 0;
        JuteReader in = new JuteReader(input);
        try {
            trusts = (in.readByte() & 1) != 0;
            while (in.remaining() > 0 && files.size() < MAX_FILES) {
                Kind kind = Kind.values()[(in.readByte() & 0xFF) % Kind.values().length];
                long zxid = in.readLong();
                byte[] content = in.readBuffer();
                byte[] file = kind.file(content == null ? new byte[0] : content, zxid);
                files.put(kind.name(zxid), file);
                inflated += kind.isGzip() ? inflatedBytes(file) : file.length;
            }
        } catch (MalformedException e) {
            // Use the files that are complete.
        }
        return new DirectoryInput(files, trusts, inflated);
    }

    /// One file of an input.
    record Part(Kind kind, Zxid zxid, byte[] content) {}

    static byte[] encode(boolean trustsLogAlone, List<Part> files) {
        JuteWriter out = new JuteWriter();
        out.writeByte(trustsLogAlone ? 1 : 0);
        for (Part file : files) {
            out.writeByte(Arrays.asList(Kind.values()).indexOf(file.kind()));
            out.writeLong(file.zxid().value());
            out.writeBuffer(file.content());
        }
        return out.toByteArray();
    }

    private static byte[] padded(byte[] file) {
        return Arrays.copyOf(file, file.length + PADDING_BYTES);
    }

    private static byte[] gzip(byte[] content) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
            out.write(content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /// The compressed plus the uncompressed size of a file; the maximum size if the file is corrupt.
    private static long inflatedBytes(byte[] file) {
        try (GZIPInputStream in = new GZIPInputStream(new ByteArrayInputStream(file))) {
            return (long) file.length + in.readNBytes(MAX_INFLATED_BYTES).length;
        } catch (IOException e) {
            return MAX_INFLATED_BYTES;
        }
    }
}
