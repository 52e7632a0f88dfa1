package io.quorate.tree;

import io.quorate.model.StoredStat;
import io.quorate.protocol.snapshot.EncodedZnode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.CRC32;

/// Computes one znode's contribution to the tree's digest: a CRC-32 over
///
/// ```
/// path (UTF-8; the root's is empty) | data, unless null |
/// long czxid, mzxid, pzxid, ctime, mtime | int version, cversion, aversion | long ephemeralOwner
/// ```
///
/// using the stored stat. The ACL is not included. Znodes below `/zookeeper` are excluded, since each server
/// updates some of them locally; `/zookeeper` itself is included.
final class ZnodeDigest {
    private static final String EXEMPT = "/zookeeper/";
    private static final byte[] EXEMPT_BYTES = EXEMPT.getBytes(StandardCharsets.US_ASCII);
    private static final int STAT_BYTES = 60;

    /// Data up to this size is copied into one buffer, since one CRC update is faster than three short ones.
    private static final int MAX_COPIED_BYTES = 1024;

    private static final byte[] NO_DATA = {};

    private static final int BYTES_TO_PZXID = 2 * Long.BYTES;
    private static final int BYTES_FROM_PZXID = STAT_BYTES - BYTES_TO_PZXID;
    private static final int CVERSION_OFFSET_FROM_PZXID = 3 * Long.BYTES + Integer.BYTES;
    private static final int CRC_OF_ZEROS = crc(new byte[BYTES_FROM_PZXID]);

    private ZnodeDigest() {}

    static int of(String path, ZnodeContent content) {
        if (path.startsWith(EXEMPT)) {
            return 0;
        }
        byte[] name = path.getBytes(StandardCharsets.UTF_8);
        byte[] data = content.data() == null ? NO_DATA : content.data();
        CRC32 crc = new CRC32();
        int copied = data.length > MAX_COPIED_BYTES ? 0 : data.length;
        ByteBuffer bytes =
                ByteBuffer.allocate(name.length + copied + STAT_BYTES).put(name);
        if (copied == data.length) {
            bytes.put(data);
        } else {
            crc.update(name);
            crc.update(data);
            bytes.clear();
        }
        put(content.stat(), bytes);
        crc.update(bytes.array(), 0, bytes.position());
        return (int) crc.getValue();
    }

    /// Computes the digest from the bytes of a snapshot.
    ///
    /// @param scratch a work buffer; 1 KiB is enough for most znodes to need only one CRC update
    static int of(EncodedZnode znode, byte[] scratch) {
        if (isExempt(znode)) {
            return 0;
        }
        int pathBytes = znode.pathTo() - znode.pathFrom();
        int dataBytes = Math.max(0, znode.dataLength());
        CRC32 crc = new CRC32();
        int copied = 0;
        if (pathBytes + dataBytes + STAT_BYTES <= scratch.length) {
            System.arraycopy(znode.path(), znode.pathFrom(), scratch, 0, pathBytes);
            System.arraycopy(znode.bytes(), znode.dataOffset(), scratch, pathBytes, dataBytes);
            copied = pathBytes + dataBytes;
        } else {
            crc.update(znode.path(), znode.pathFrom(), pathBytes);
            crc.update(znode.bytes(), znode.dataOffset(), dataBytes);
        }
        // In a snapshot the pzxid comes last.
        byte[] bytes = znode.bytes();
        int stat = znode.statOffset();
        int pzxid = stat + STAT_BYTES - Long.BYTES;
        System.arraycopy(bytes, stat, scratch, copied, BYTES_TO_PZXID);
        System.arraycopy(bytes, pzxid, scratch, copied + BYTES_TO_PZXID, Long.BYTES);
        System.arraycopy(
                bytes,
                stat + BYTES_TO_PZXID,
                scratch,
                copied + BYTES_TO_PZXID + Long.BYTES,
                BYTES_FROM_PZXID - Long.BYTES);
        crc.update(scratch, 0, copied + STAT_BYTES);
        return (int) crc.getValue();
    }

    /// Whether the znode is below `/zookeeper`, and so excluded from the digest.
    static boolean isExempt(EncodedZnode znode) {
        int end = znode.pathFrom() + EXEMPT_BYTES.length;
        return end <= znode.pathTo()
                && Arrays.equals(znode.path(), znode.pathFrom(), end, EXEMPT_BYTES, 0, EXEMPT_BYTES.length);
    }

    /// Updates `digest` after only cversion and pzxid have changed, without reading the path or data. CRC-32 is
    /// linear: the checksums of two inputs of equal length differ by a value that depends only on their XOR.
    static int update(ChildHistory history, ChildHistory before, int digest, String path) {
        if (path.startsWith(EXEMPT)) {
            return 0;
        }
        byte[] difference = ByteBuffer.allocate(BYTES_FROM_PZXID)
                .putLong(0, history.pzxid() ^ before.pzxid())
                .putInt(CVERSION_OFFSET_FROM_PZXID, history.cversion() ^ before.cversion())
                .array();
        return digest ^ crc(difference) ^ CRC_OF_ZEROS;
    }

    private static int crc(byte[] bytes) {
        CRC32 crc = new CRC32();
        crc.update(bytes);
        return (int) crc.getValue();
    }

    private static void put(StoredStat stat, ByteBuffer bytes) {
        bytes.putLong(stat.czxid())
                .putLong(stat.mzxid())
                .putLong(stat.pzxid())
                .putLong(stat.ctime())
                .putLong(stat.mtime())
                .putInt(stat.version())
                .putInt(stat.cversion())
                .putInt(stat.aversion())
                .putLong(stat.ephemeralOwner());
    }
}
