package io.quorate.storage.directory;

import io.quorate.model.Zxid;
import io.quorate.protocol.MalformedException;
import io.quorate.protocol.snapshot.SnapshotSink;
import io.quorate.protocol.snapshot.ZnodeImage;
import io.quorate.storage.Disk;
import io.quorate.storage.log.LogFile;
import io.quorate.storage.log.LogReader;
import io.quorate.storage.snapshot.SnapshotFile;
import io.quorate.storage.snapshot.SnapshotForm;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// An intact txn or znode that is longer than `jute.maxbuffer` allows. The file is not damaged: it was written
/// with a larger limit.
///
/// @param file the file with the longest such record
/// @param bytes the length of the record
/// @param limitBytes the longest record that can be read
public record OversizedRecord(Path file, long bytes, int limitBytes) {
    private static final int MAX_BYTES = 1 << 30;

    /// The longest oversized record in a server's files; null if there is none.
    public static @Nullable OversizedRecord in(Disk disk, Path snapshots, Path logs, int limitBytes)
            throws IOException {
        OversizedRecord longest = null;
        if (disk.exists(logs)) {
            for (LogFile log : LogFile.in(disk, logs)) {
                try {
                    longest = longer(longest, inLog(disk, log.path(), limitBytes));
                } catch (NoSuchFileException ignored) {
                    // Purged since it was listed.
                }
            }
        }
        if (disk.exists(snapshots)) {
            for (SnapshotFile snapshot : SnapshotFile.in(disk, snapshots)) {
                try {
                    longest = snapshot.isComplete(disk) ? longer(longest, in(disk, snapshot, limitBytes)) : longest;
                } catch (NoSuchFileException ignored) {
                    // Purged since it was listed.
                }
            }
        }
        return longest;
    }

    private static @Nullable OversizedRecord longer(@Nullable OversizedRecord one, @Nullable OversizedRecord other) {
        return one == null || (other != null && other.bytes > one.bytes) ? other : one;
    }

    /// The longest oversized record in a log file, up to the first damaged record; null if there is none.
    public static @Nullable OversizedRecord inLog(Disk disk, Path log, int limitBytes) throws IOException {
        long longest = 0;
        try (LogReader reader = LogReader.open(disk, new LogFile(Zxid.ZERO, log), limitBytes)) {
            for (int length = reader.skip(); length > 0; length = reader.skip()) {
                longest = Math.max(longest, length);
            }
        }
        return longest > limitBytes ? new OversizedRecord(log, longest, limitBytes) : null;
    }

    /// The longest oversized record in a snapshot file with any name; null if there is none.
    public static @Nullable OversizedRecord inSnapshot(Disk disk, Path snapshot, int limitBytes) throws IOException {
        SnapshotForm.Compression compression = SnapshotForm.Compression.of(String.valueOf(snapshot.getFileName()));
        return in(disk, new SnapshotFile(Zxid.ZERO, snapshot, compression), limitBytes);
    }

    /// Returns null unless the snapshot is unreadable with `limitBytes`, but readable with a larger limit.
    private static @Nullable OversizedRecord in(Disk disk, SnapshotFile snapshot, int limitBytes) throws IOException {
        try {
            snapshot.verify(disk, limitBytes);
            return null;
        } catch (MalformedException | IOException ignored) {
            LongestZnodeSink longest = new LongestZnodeSink();
            // A corrupted length must not exhaust the heap.
            long heapBudget = Runtime.getRuntime().maxMemory() / 8;
            try {
                snapshot.read(disk, Math.clamp(heapBudget, limitBytes, Math.max(limitBytes, MAX_BYTES)), longest);
                return longest.bytes > limitBytes
                        ? new OversizedRecord(snapshot.path(), longest.bytes, limitBytes)
                        : null;
            } catch (MalformedException | IOException stillUnreadable) {
                return null;
            }
        }
    }

    /// A value of `jute.maxbuffer` that is large enough, rounded up to a power of two.
    public long suggestedMaxBuffer() {
        return Math.min(MAX_BYTES, Long.highestOneBit(bytes - 1) << 1);
    }

    /// Describes the problem and its solution for the operator. The scripts pass `JVMFLAGS` to both servers and
    /// commands.
    public String description() {
        return file + " is not damaged, but holds a record of " + bytes + " bytes, and jute.maxbuffer allows only "
                + limitBytes + " here: set JVMFLAGS=-Djute.maxbuffer=" + suggestedMaxBuffer()
                + ", or the value that it was written with";
    }

    private static final class LongestZnodeSink implements SnapshotSink {
        private long bytes;

        @Override
        public void znode(ZnodeImage znode) {
            byte[] data = znode.data();
            bytes = Math.max(bytes, data == null ? 0 : data.length);
        }
    }
}
