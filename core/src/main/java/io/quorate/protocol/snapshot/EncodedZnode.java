package io.quorate.protocol.snapshot;

import io.quorate.model.Acl;
import io.quorate.model.StoredStat;
import io.quorate.protocol.JuteReader;
import io.quorate.protocol.JuteWriter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A view of one znode in the bytes of a snapshot. The bytes may be overwritten as soon as the sink returns.
/// Loading millions of znodes this way takes 25 % less CPU time than allocating an object per field.
///
/// @param path contains the UTF-8 path from `pathFrom` to `pathTo` (exclusive)
/// @param pathChars the length of the path in characters
/// @param bytes contains, starting at `dataLengthOffset`, the length-prefixed data, the ACL index and the stat
/// @param acl as in {@link ZnodeImage}
public record EncodedZnode(
        byte[] path,
        int pathFrom,
        int pathTo,
        int pathChars,
        byte[] bytes,
        int dataLengthOffset,
        @Nullable List<Acl> acl) {
    /// Wraps the complete znode record that starts at `at` in `bytes`.
    static EncodedZnode at(int at, byte[] bytes, @Nullable List<Acl> acl) {
        int from = at + Integer.BYTES;
        int to = from + JuteReader.intAt(bytes, at);
        for (int i = from; i < to; i++) {
            if (bytes[i] < 0) {
                // Replace invalid UTF-8 with replacement characters, as for every other path.
                String text = new String(bytes, from, to - from, StandardCharsets.UTF_8);
                byte[] path = text.getBytes(StandardCharsets.UTF_8);
                return new EncodedZnode(path, 0, path.length, text.length(), bytes, to, acl);
            }
        }
        return new EncodedZnode(bytes, from, to, to - from, bytes, to, acl);
    }

    public static EncodedZnode of(ZnodeImage image) {
        JuteWriter out = new JuteWriter();
        image.writePathAndData(out);
        out.writeLong(SnapshotFormat.NO_ACL_INDEX);
        StoredStatCodec.write(image.stat(), out);
        return at(0, out.toByteArray(), image.acl());
    }

    /// Returns a copy that stays valid after the bytes are overwritten.
    public ZnodeImage image() {
        return new ZnodeImage(pathText(), data(), acl, stat());
    }

    public String pathText() {
        return new String(path, pathFrom, pathTo - pathFrom, StandardCharsets.UTF_8);
    }

    /// Returns -1 if the data is null.
    public int dataLength() {
        return JuteReader.intAt(bytes, dataLengthOffset);
    }

    public int dataOffset() {
        return dataLengthOffset + Integer.BYTES;
    }

    public byte @Nullable [] data() {
        int length = dataLength();
        return length < 0 ? null : Arrays.copyOfRange(bytes, dataOffset(), dataOffset() + length);
    }

    /// The offset of the stat: `long czxid, mzxid, ctime, mtime; int version, cversion, aversion; long
    /// ephemeralOwner, pzxid`.
    public int statOffset() {
        return dataOffset() + Math.max(0, dataLength()) + Long.BYTES;
    }

    public StoredStat stat() {
        return StoredStatCodec.read(new JuteReader(bytes, statOffset(), StoredStatCodec.BYTES));
    }
}
