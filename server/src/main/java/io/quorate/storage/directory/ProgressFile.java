package io.quorate.storage.directory;

import io.quorate.protocol.JuteReader;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.MalformedException;
import io.quorate.protocol.peer.Progress;
import io.quorate.storage.Disk;
import io.quorate.storage.StorageFailure;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The file `progress`: a {@link Progress} with its length, and then its checksum. Any earlier content is true as well,
/// so the file is overwritten in place and never synced. Whatever cannot be read counts as no progress.
public record ProgressFile(Disk disk, Path path) {
    private static final Logger LOG = LoggerFactory.getLogger(ProgressFile.class);

    public static final String NAME = "progress";

    private static final int MAX_BYTES = 1 << 16;

    public Progress read() {
        try {
            if (!disk.exists(path)) {
                return Progress.NONE;
            }
            JuteReader in = new JuteReader(disk.readBytes(path, 0, MAX_BYTES));
            byte[] body = in.readBuffer();
            if (body != null && in.readLong() == ChecksummedFile.checksumOf(body)) {
                return Progress.read(new JuteReader(body));
            }
        } catch (IOException | MalformedException unreadable) {
            LOG.debug("Cannot read {}", path, unreadable);
        }
        LOG.info("{} is ignored: it is incomplete, as after a power failure, or damaged", path);
        return Progress.NONE;
    }

    /// For one thread at a time.
    public void write(Progress progress) throws IOException {
        byte[] content = contentOf(progress);
        // A backup by hard links keeps the old file.
        boolean isOwn = disk.exists(path) && !disk.isShared(path);
        try (Disk.Output output = isOwn ? disk.open(path, 0) : disk.create(path)) {
            output.write(content, 0, content.length);
        }
    }

    /// Durably.
    public void delete() {
        try {
            disk.deleteDurably(path);
        } catch (IOException cause) {
            throw new StorageFailure(StorageFailure.Kind.DIRECTORY, "cannot delete " + path, cause);
        }
    }

    public static byte[] contentOf(Progress progress) {
        JuteWriter inner = new JuteWriter();
        progress.write(inner);
        byte[] body = inner.toByteArray();
        JuteWriter out = new JuteWriter();
        out.writeBuffer(body);
        out.writeLong(ChecksummedFile.checksumOf(body));
        return out.toByteArray();
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
