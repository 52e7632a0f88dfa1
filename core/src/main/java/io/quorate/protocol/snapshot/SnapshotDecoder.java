package io.quorate.protocol.snapshot;

import io.quorate.model.Acl;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.AclCodec;
import io.quorate.protocol.JuteExtent;
import io.quorate.protocol.JuteReader;
import io.quorate.protocol.MalformedException;
import io.quorate.protocol.txn.TxnDigest;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.Adler32;
import org.jspecify.annotations.Nullable;

/// Decodes a snapshot from chunks of any size and passes its content to a sink. An incomplete record is
/// buffered until the rest arrives; allocations are bounded by the bytes received. Not thread-safe, and
/// unusable after an exception.
///
/// The sink receives znodes before the checksum (seal) after them is verified. Its content is not reliable
/// until {@link #isComplete()} returns true.
public final class SnapshotDecoder {
    private static final int INCOMPLETE = -1;
    private static final int MIN_ACL_BYTES = 12;
    /// The number of bytes needed to distinguish the digest section from the last-zxid section.
    private static final int SECTION_HEAD_BYTES = 12;

    private static final byte[] EMPTY = {};

    private enum Stage {
        HEADER(SnapshotFormat.HEADER_BYTES),
        SESSION_COUNT(Integer.BYTES),
        SESSIONS(SnapshotFormat.SESSION_BYTES),
        ACL_COUNT(Integer.BYTES),
        ACLS(Long.BYTES + Integer.BYTES),
        ZNODES(Integer.BYTES),
        SIGNATURE(Integer.BYTES + SnapshotFormat.SIGNATURE.length()),
        ZNODES_SEAL(SnapshotFormat.SEAL_BYTES),
        DIGEST_OR_LAST_ZXID(SECTION_HEAD_BYTES),
        DIGEST_SEAL(SnapshotFormat.SEAL_BYTES),
        LAST_ZXID(Long.BYTES),
        LAST_ZXID_SEAL(SnapshotFormat.SEAL_BYTES),
        DONE(0);

        /// The size of a record, or of its head if the size varies. Decoding waits for that many bytes.
        final int minBytes;

        Stage(int minBytes) {
            this.minBytes = minBytes;
        }
    }

    private final SnapshotSink sink;
    private final boolean isFile;
    private final int maxBufferBytes;
    private final Adler32 checksum = new Adler32();
    private final Map<Long, List<Acl>> acls = new HashMap<>();

    /// Caches the ACL of the previous znode, since neighbors usually share one.
    private long lastAclIndex = SnapshotFormat.NO_ACL_INDEX;

    private @Nullable List<Acl> lastAcl;
    private Stage stage;
    /// The number of sessions or ACLs that are still to come.
    private int recordsLeft;

    private @Nullable Zxid lastZxid;
    /// The start of an incomplete record.
    private byte[] pending = EMPTY;

    private int pendingSize;
    /// The position in the current chunk up to which the checksum is computed.
    private int checksumPosition;

    private SnapshotDecoder(SnapshotSink sink, boolean isFile, int maxBufferBytes) {
        this.sink = sink;
        this.isFile = isFile;
        this.maxBufferBytes = maxBufferBytes;
        this.stage = isFile ? Stage.HEADER : Stage.SESSION_COUNT;
    }

    /// Creates a decoder for a snapshot file. Feed the whole file, then check {@link #isComplete()}.
    public static SnapshotDecoder forFile(SnapshotSink sink, int maxBufferBytes) {
        return new SnapshotDecoder(sink, true, maxBufferBytes);
    }

    /// Creates a decoder for the stream that follows a SNAP packet.
    public static SnapshotDecoder forStream(SnapshotSink sink, int maxBufferBytes) {
        return new SnapshotDecoder(sink, false, maxBufferBytes);
    }

    /// Decodes the next bytes. The caller may overwrite them afterwards.
    ///
    /// @return the number of bytes consumed: all of them, unless the snapshot ends earlier
    /// @throws MalformedException if the input is not a snapshot or is corrupt
    public int feed(byte[] bytes, int offset, int length) {
        if (pendingSize == 0) {
            int used = parse(bytes, offset, length);
            if (stage == Stage.DONE) {
                return used;
            }
            buffer(bytes, offset + used, length - used);
            return length;
        }
        int before = pendingSize;
        buffer(bytes, offset, length);
        int used = parse(pending, 0, pendingSize);
        if (stage == Stage.DONE) {
            pendingSize = 0;
            return used - before;
        }
        System.arraycopy(pending, used, pending, 0, pendingSize - used);
        pendingSize -= used;
        return length;
    }

    /// Whether the input so far is a complete snapshot. A stream ends at that point. A file may continue,
    /// because its last sections are optional: older releases do not write them.
    public boolean isComplete() {
        return switch (stage) {
            case DONE -> true;
            case DIGEST_OR_LAST_ZXID, LAST_ZXID -> pendingSize == 0;
            case HEADER, SESSION_COUNT, SESSIONS, ACL_COUNT, ACLS, ZNODES -> false;
            case SIGNATURE, ZNODES_SEAL, DIGEST_SEAL, LAST_ZXID_SEAL -> false;
        };
    }

    /// The last zxid recorded in the file, or null if it has none (before ZooKeeper 3.9).
    public @Nullable Zxid lastZxid() {
        return lastZxid;
    }

    private void buffer(byte[] bytes, int offset, int length) {
        int needed = Math.addExact(pendingSize, length);
        if (needed > pending.length) {
            pending = Arrays.copyOf(pending, Math.max(needed, (int) Math.min(2L * pending.length, 1 << 30)));
        }
        System.arraycopy(bytes, offset, pending, pendingSize, length);
        pendingSize = needed;
    }

    /// Decodes all complete records and returns the number of bytes consumed.
    private int parse(byte[] bytes, int offset, int length) {
        int position = offset;
        int end = offset + length;
        checksumPosition = offset;
        while (stage != Stage.DONE && end - position >= stage.minBytes) {
            int used = parseRecord(bytes, position, end - position);
            if (used == INCOMPLETE) {
                break;
            }
            position += used;
        }
        updateChecksum(bytes, position);
        return position - offset;
    }

    /// Decodes one record.
    ///
    /// @return its size, or {@link #INCOMPLETE} if more bytes are needed
    private int parseRecord(byte[] bytes, int offset, int length) {
        return switch (stage) {
            case HEADER -> readHeader(bytes, offset);
            case SESSION_COUNT -> readCount(bytes, offset, "sessions", Stage.SESSIONS, Stage.ACL_COUNT);
            case SESSIONS -> readSession(bytes, offset);
            case ACL_COUNT -> readCount(bytes, offset, "ACLs", Stage.ACLS, Stage.ZNODES);
            case ACLS -> readAcl(bytes, offset, length);
            case ZNODES -> readZnode(bytes, offset, length);
            case SIGNATURE -> readSignature(bytes, offset);
            case ZNODES_SEAL -> verifySeal(bytes, offset, Stage.DIGEST_OR_LAST_ZXID);
            case DIGEST_OR_LAST_ZXID -> readOptionalSection(bytes, offset, length);
            case DIGEST_SEAL -> verifySeal(bytes, offset, Stage.LAST_ZXID);
            case LAST_ZXID -> lastZxid(bytes, offset);
            case LAST_ZXID_SEAL -> verifySeal(bytes, offset, Stage.DONE);
            case DONE -> INCOMPLETE;
        };
    }

    private int readHeader(byte[] bytes, int offset) {
        int magic = JuteReader.intAt(bytes, offset);
        if (magic != SnapshotFormat.MAGIC) {
            throw new MalformedException("snapshot begins with " + Integer.toHexString(magic) + "; expected "
                    + Integer.toHexString(SnapshotFormat.MAGIC));
        }
        stage = Stage.SESSION_COUNT;
        return SnapshotFormat.HEADER_BYTES;
    }

    private int readCount(byte[] bytes, int offset, String what, Stage records, Stage ifNone) {
        recordsLeft = JuteReader.intAt(bytes, offset);
        if (recordsLeft < 0) {
            throw new MalformedException("snapshot declares " + recordsLeft + " " + what + "; expected 0 or more");
        }
        stage = recordsLeft > 0 ? records : ifNone;
        return Integer.BYTES;
    }

    private int readSession(byte[] bytes, int offset) {
        JuteReader in = new JuteReader(bytes, offset, SnapshotFormat.SESSION_BYTES);
        sink.session(new SessionId(in.readLong()), in.readInt());
        stage = --recordsLeft > 0 ? Stage.SESSIONS : Stage.ACL_COUNT;
        return SnapshotFormat.SESSION_BYTES;
    }

    private int readAcl(byte[] bytes, int offset, int length) {
        JuteExtent extent = new JuteExtent(bytes, offset, length, maxBufferBytes);
        extent.skip(Long.BYTES);
        int entries = extent.skipCount(MIN_ACL_BYTES, "ACL in a snapshot");
        for (int i = 0; i < entries && extent.isSizeKnown(); i++) {
            extent.skip(Integer.BYTES);
            extent.skipBuffer("scheme of an ACL in a snapshot");
            extent.skipBuffer("id of an ACL in a snapshot");
        }
        int size = extent.size();
        if (size < 0 || size > length) {
            return INCOMPLETE;
        }
        JuteReader in = new JuteReader(bytes, offset, size);
        acls.put(in.readLong(), AclCodec.readStored(in, Acl.OPEN));
        stage = --recordsLeft > 0 ? Stage.ACLS : Stage.ZNODES;
        return size;
    }

    /// The only valid one-byte path is `/`, which marks the end of the znodes.
    private int readZnode(byte[] bytes, int offset, int length) {
        JuteExtent extent = new JuteExtent(bytes, offset, length, maxBufferBytes);
        int pathBytes = extent.skipBuffer("path of a znode in a snapshot");
        if (pathBytes != 1) {
            extent.skipBuffer("data of a znode in a snapshot");
            extent.skip(Long.BYTES + StoredStatCodec.BYTES);
        }
        int size = extent.size();
        if (size < 0 || size > length) {
            return INCOMPLETE;
        }
        if (pathBytes > 1) {
            sink.znode(encodedZnode(bytes, offset, size));
            return size;
        }
        String path = new JuteReader(bytes, offset, size).readNonNullString("path of a znode in a snapshot");
        if (path.isEmpty()) {
            sink.znode(encodedZnode(bytes, offset, size));
        } else if (path.equals(SnapshotFormat.END_OF_ZNODES)) {
            stage = isFile ? Stage.ZNODES_SEAL : Stage.SIGNATURE;
        } else {
            throw new MalformedException("znode in a snapshot has the path '" + path + "'; expected an absolute one");
        }
        return size;
    }

    private EncodedZnode encodedZnode(byte[] bytes, int offset, int size) {
        int aclAt = offset + size - StoredStatCodec.BYTES - Long.BYTES;
        return EncodedZnode.at(offset, bytes, aclForIndex(JuteReader.longAt(bytes, aclAt)));
    }

    /// A fuzzy snapshot may refer to ACLs that are missing from its table. Replaying the log repairs them.
    private @Nullable List<Acl> aclForIndex(long index) {
        if (index != lastAclIndex) {
            lastAcl = index == SnapshotFormat.NO_ACL_INDEX ? null : acls.getOrDefault(index, Acl.OPEN);
            lastAclIndex = index;
        }
        return lastAcl;
    }

    private int readSignature(byte[] bytes, int offset) {
        int size = Stage.SIGNATURE.minBytes;
        String signature = new JuteReader(bytes, offset, size).readString();
        if (!SnapshotFormat.SIGNATURE.equals(signature)) {
            throw new MalformedException("snapshot stream ends with signature '" + signature + "'; expected '"
                    + SnapshotFormat.SIGNATURE + "'");
        }
        stage = Stage.DONE;
        return size;
    }

    private int readOptionalSection(byte[] bytes, int offset, int length) {
        JuteReader in = new JuteReader(bytes, offset, length);
        Zxid zxid = new Zxid(in.readLong());
        int version = in.readInt();
        if (version == 0) {
            return lastZxid(bytes, offset);
        }
        if (version < TxnDigest.VERSION) {
            return skipOldDigest(bytes, offset, length);
        }
        if (in.remaining() < Long.BYTES) {
            return INCOMPLETE;
        }
        // ZooKeeper writes zxid 0 if no txn had a digest yet.
        if (!zxid.equals(Zxid.ZERO)) {
            sink.digest(zxid, new TxnDigest(version, in.readLong()));
        }
        stage = Stage.DIGEST_SEAL;
        return SECTION_HEAD_BYTES + Long.BYTES;
    }

    /// Skips a version 1 digest, which was stored as text and can no longer be computed.
    private int skipOldDigest(byte[] bytes, int offset, int length) {
        JuteExtent extent = new JuteExtent(bytes, offset, length, maxBufferBytes);
        extent.skip(SECTION_HEAD_BYTES);
        extent.skipBuffer("digest of a snapshot");
        int size = extent.size();
        if (size < 0 || size > length) {
            return INCOMPLETE;
        }
        stage = Stage.DIGEST_SEAL;
        return size;
    }

    private int lastZxid(byte[] bytes, int offset) {
        lastZxid = new Zxid(JuteReader.longAt(bytes, offset));
        stage = Stage.LAST_ZXID_SEAL;
        return Long.BYTES;
    }

    private int verifySeal(byte[] bytes, int offset, Stage next) {
        updateChecksum(bytes, offset);
        JuteReader in = new JuteReader(bytes, offset, SnapshotFormat.SEAL_BYTES);
        long storedChecksum = in.readLong();
        String mark = in.readString();
        if (storedChecksum != checksum.getValue() || !SnapshotFormat.SEAL_MARK.equals(mark)) {
            throw new MalformedException("snapshot has Adler-32 checksum " + Long.toHexString(storedChecksum) + " and '"
                    + mark + "'; expected " + Long.toHexString(checksum.getValue()) + " and '"
                    + SnapshotFormat.SEAL_MARK + "'");
        }
        stage = next;
        return SnapshotFormat.SEAL_BYTES;
    }

    private void updateChecksum(byte[] bytes, int upTo) {
        if (isFile) {
            checksum.update(bytes, checksumPosition, upTo - checksumPosition);
        }
        checksumPosition = upTo;
    }
}
