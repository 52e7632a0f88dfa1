package io.quorate.transport.quorum;

import io.quorate.protocol.peer.SnapshotPart;
import io.quorate.protocol.snapshot.SnapshotSource;
import java.io.IOException;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Streams a snapshot to a learner, skipping the part that the learner already has.
public final class SnapshotMessage implements LongMessage {
    private final SharedSnapshotEncodings encodings;
    private final SnapshotSource source;
    private final SnapshotPart alreadyReceived;
    private SharedSnapshotEncodings.Encoding.@Nullable Reader reader;

    public SnapshotMessage(SharedSnapshotEncodings encodings, SnapshotSource source, SnapshotPart alreadyReceived) {
        this.encodings = encodings;
        this.source = source;
        this.alreadyReceived = alreadyReceived;
    }

    @Override
    public byte @Nullable [] next() throws IOException {
        if (reader != null) {
            return reader.next();
        }
        reader = encodings.open(source);
        return firstMissingChunk(reader);
    }

    /// Verifies the learner's part, which may come from another server whose tree has the same zxid but other bytes.
    private byte[] firstMissingChunk(SharedSnapshotEncodings.Encoding.Reader chunks) throws IOException {
        var checksum = new CRC32C();
        long left = alreadyReceived.bytes();
        byte[] chunk = chunks.next();
        while (chunk != null && chunk.length <= left) {
            checksum.update(chunk);
            left -= chunk.length;
            chunk = chunks.next();
        }
        if (chunk != null) {
            checksum.update(chunk, 0, (int) left);
            if ((int) checksum.getValue() == alreadyReceived.checksum()) {
                return Arrays.copyOfRange(chunk, (int) left, chunk.length);
            }
        }
        throw new IOException("the learner holds the beginning of another snapshot; it gets a whole one next time");
    }

    @Override
    public void close() {
        if (reader != null) {
            reader.close();
        }
    }
}
