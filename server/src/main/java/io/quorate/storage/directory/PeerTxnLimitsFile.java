package io.quorate.storage.directory;

import io.quorate.model.ServerId;
import io.quorate.storage.Disk;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.StorageFailure.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The largest txn that each server of the ensemble has announced it can read. The file has one line
/// `server=bytes` per server, and a line with their checksum. ZooKeeper ignores it. For the storage thread
/// only.
public final class PeerTxnLimitsFile {
    private static final Logger LOG = LoggerFactory.getLogger(PeerTxnLimitsFile.class);

    public static final String NAME = "readers";
    private static final int MAX_BYTES = 64 * 1024;

    private final Disk disk;
    private final Path directory;
    private final Path path;

    PeerTxnLimitsFile(Disk disk, Path directory) {
        this.disk = disk;
        this.directory = directory;
        path = directory.resolve(NAME);
    }

    /// Returns an empty map if the file is missing or damaged. That is safe: an unknown peer is assumed to have
    /// the default limit until it announces its own.
    public Map<ServerId, Integer> read() {
        try {
            if (!disk.exists(path)) {
                return Map.of();
            }
            String text;
            try (InputStream in = disk.read(path, 0)) {
                text = new String(in.readNBytes(MAX_BYTES), StandardCharsets.ISO_8859_1);
            }
            Map<ServerId, Integer> limits = new TreeMap<>();
            text.lines()
                    .filter(line -> line.indexOf('=') > 0)
                    .map(line -> line.split("=", 2))
                    .forEach(
                            fields -> limits.put(new ServerId(Long.parseLong(fields[0])), Integer.parseInt(fields[1])));
            if (text.equals(textOf(limits))) {
                return limits;
            }
            LOG.warn("The checksum in {} is wrong; rewriting it", path);
        } catch (IOException | NumberFormatException failure) {
            LOG.warn("{} cannot be read; rewriting it: {}", path, failure.toString());
        }
        return Map.of();
    }

    private static String textOf(Map<ServerId, Integer> limits) {
        StringBuilder text = new StringBuilder();
        new TreeMap<>(limits)
                .forEach((server, bytes) ->
                        text.append(server.value()).append('=').append(bytes).append('\n'));
        CRC32 checksum = new CRC32();
        checksum.update(text.toString().getBytes(StandardCharsets.ISO_8859_1));
        return text + HexFormat.of().toHexDigits((int) checksum.getValue()) + "\n";
    }

    /// Replaces the file atomically and durably.
    public void write(Map<ServerId, Integer> limits) {
        byte[] content = textOf(limits).getBytes(StandardCharsets.ISO_8859_1);
        Path unfinished = directory.resolve(DataDirectory.UNFINISHED_PREFIX + NAME);
        try {
            try (Disk.Output output = disk.create(unfinished)) {
                output.write(content, 0, content.length);
                output.sync();
            }
            disk.rename(unfinished, path);
            disk.syncDirectory(directory);
        } catch (IOException cause) {
            throw new StorageFailure(Kind.DIRECTORY, "cannot write " + path, cause);
        }
    }
}
