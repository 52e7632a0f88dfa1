package io.quorate.tree;

import io.quorate.protocol.snapshot.EncodedZnode;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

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
    private static final byte[] EXEMPT = "/zookeeper/".getBytes(StandardCharsets.US_ASCII);
    private static final int STAT_BYTES = 60;

    private static final int BYTES_TO_PZXID = 2 * Long.BYTES;
    private static final int BYTES_FROM_PZXID = STAT_BYTES - BYTES_TO_PZXID;
    private static final int CVERSION_OFFSET_FROM_PZXID = 3 * Long.BYTES + Integer.BYTES;

    /// How the digest changes if one bit of the pzxid or the cversion is flipped.
    private static final int[] PZXID_BITS = effectsOfBits(0, Long.BYTES);

    private static final int[] CVERSION_BITS = effectsOfBits(CVERSION_OFFSET_FROM_PZXID, Integer.BYTES);

    private final CRC32 crc = new CRC32();

    /// The input is copied into one buffer, since one CRC update is faster than three short ones.
    private byte[] buffer = {};

    /// Computes the digest of a znode. An instance is reused for this, and is not thread-safe.
    ///
    /// @param path the path in UTF-8, up to `pathLength`
    /// @param largeData the data if it is not in `record`
    int of(byte[] path, int pathLength, byte[] record, byte @Nullable [] largeData) {
        if (isExempt(path, 0, pathLength)) {
            return 0;
        }
        int maxBytes = pathLength + record.length + STAT_BYTES;
        if (maxBytes > buffer.length) {
            buffer = new byte[Math.max(maxBytes, 2 * buffer.length)];
        }
        crc.reset();
        int copied = 0;
        if (largeData == null) {
            System.arraycopy(path, 0, buffer, 0, pathLength);
            copied = pathLength;
        } else {
            crc.update(path, 0, pathLength);
            crc.update(largeData);
        }
        crc.update(buffer, 0, ZnodeRecord.copyDigested(record, buffer, copied));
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
        return isExempt(znode.path(), znode.pathFrom(), znode.pathTo());
    }

    static boolean isExempt(byte[] path, int from, int to) {
        return to - from >= EXEMPT.length
                && ZnodeName.compare(path, from, EXEMPT.length, EXEMPT, 0, EXEMPT.length) == 0;
    }

    /// Updates `digest` after only cversion and pzxid have changed, without reading the path or data. CRC-32 is
    /// linear: the checksums of two inputs of equal length differ by a value that depends only on their XOR.
    static int update(ChildHistory history, ChildHistory before, int digest) {
        return digest
                ^ effectOf(history.pzxid() ^ before.pzxid(), PZXID_BITS)
                ^ effectOf(Integer.toUnsignedLong(history.cversion() ^ before.cversion()), CVERSION_BITS);
    }

    private static int effectOf(long flipped, int[] effects) {
        int effect = 0;
        for (long rest = flipped; rest != 0; rest &= rest - 1) {
            effect ^= effects[Long.numberOfTrailingZeros(rest)];
        }
        return effect;
    }

    /// @param offset the offset of a big-endian field from that of the pzxid
    private static int[] effectsOfBits(int offset, int fieldBytes) {
        int ofZeros = crc(new byte[BYTES_FROM_PZXID]);
        int[] effects = new int[Byte.SIZE * fieldBytes];
        for (int bit = 0; bit < effects.length; bit++) {
            byte[] difference = new byte[BYTES_FROM_PZXID];
            difference[offset + fieldBytes - 1 - bit / Byte.SIZE] = (byte) (1 << (bit % Byte.SIZE));
            effects[bit] = crc(difference) ^ ofZeros;
        }
        return effects;
    }

    private static int crc(byte[] bytes) {
        CRC32 crc = new CRC32();
        crc.update(bytes);
        return (int) crc.getValue();
    }
}
