package io.quorate.tree;

import io.quorate.model.Stat;
import io.quorate.model.StoredStat;
import io.quorate.protocol.JuteWriter;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Packs the name, stat, digest and data of a znode into one array. There are millions of znodes, so fields
/// with default values are omitted:
///
/// ```
/// byte    flags: which optional fields are present, and whether the data is null
/// varint  length of the name
/// bytes   name
/// long    czxid
/// long    ctime
/// int     digest
/// long    mzxid      if it is not czxid
/// long    pzxid      if it is not czxid
/// long    mtime      if it is not ctime
/// long    owner      if it is not 0
/// byte    owner type, if there is an owner
/// int     version    if it is not 0
/// int     cversion   if it is not 0
/// int     aversion   if it is not 0
/// bytes   data, to the end
/// ```
///
/// An unmodified persistent znode needs 22 bytes plus its name and data. The name comes first because lookups
/// read only the name.
final class ZnodeRecord {
    private static final int MZXID = 1;
    private static final int PZXID = 1 << 1;
    private static final int MTIME = 1 << 2;
    private static final int OWNER = 1 << 3;
    private static final int LONGS = MZXID | PZXID | MTIME | OWNER;
    private static final int VERSION = 1 << 4;
    private static final int CVERSION = 1 << 5;
    private static final int AVERSION = 1 << 6;
    private static final int INTS = VERSION | CVERSION | AVERSION;
    private static final int NULL_DATA = 1 << 7;

    private static final int NAME_LENGTH_OFFSET = 1;

    /// Offsets from the end of the name.
    private static final int CTIME_OFFSET = Long.BYTES;

    private static final int DIGEST_OFFSET = CTIME_OFFSET + Long.BYTES;

    private static final int OPTIONAL_OFFSET = DIGEST_OFFSET + Integer.BYTES;

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

    private ZnodeRecord() {}

    static byte[] of(ZnodeName name, StoredStat stat, OwnerType ownerType, int digest, byte @Nullable [] data) {
        return of(name, stat, ownerType, digest, data, 0, data == null ? 0 : data.length);
    }

    /// Creates a record with `dataBytes` bytes of `data`, starting at `dataFrom`.
    static byte[] of(
            ZnodeName name,
            StoredStat stat,
            OwnerType ownerType,
            int digest,
            byte @Nullable [] data,
            int dataFrom,
            int dataBytes) {
        int flags = flags(stat);
        int nameAt = NAME_LENGTH_OFFSET + sizeOfVarint(name.length());
        int statAt = nameAt + name.length();
        byte[] bytes = allocate(statAt, flags, data, dataFrom, dataBytes);
        writeVarint(bytes, NAME_LENGTH_OFFSET, name.length());
        System.arraycopy(name.bytes(), name.from(), bytes, nameAt, name.length());
        write(bytes, statAt, flags, stat);
        INT.set(bytes, statAt + DIGEST_OFFSET, digest);
        writeOwner(bytes, statAt, flags, stat.ephemeralOwner(), ownerType);
        return bytes;
    }

    /// Returns a record that has only its flags and its data.
    private static byte[] allocate(int endOfName, int flags, byte @Nullable [] data, int dataFrom, int dataBytes) {
        int dataAt = endOfName + fieldOffset(flags, NULL_DATA);
        byte[] bytes = new byte[dataAt + dataBytes];
        if (data != null) {
            System.arraycopy(data, dataFrom, bytes, dataAt, dataBytes);
        }
        bytes[0] = (byte) (data == null ? flags | NULL_DATA : flags);
        return bytes;
    }

    /// Returns a copy of `record` with the fields that setData changes. The caller must {@link #setDigest}.
    static byte[] modified(byte[] record, long mzxid, long mtime, int version, byte @Nullable [] data) {
        int at = endOfName(record);
        int kept = record[0] & (PZXID | OWNER | CVERSION | AVERSION);
        int flags = kept
                | (mzxid == (long) LONG.get(record, at) ? 0 : MZXID)
                | (mtime == (long) LONG.get(record, at + CTIME_OFFSET) ? 0 : MTIME)
                | (version == 0 ? 0 : VERSION);
        byte[] bytes = allocate(at, flags, data, 0, data == null ? 0 : data.length);
        System.arraycopy(
                record, NAME_LENGTH_OFFSET, bytes, NAME_LENGTH_OFFSET, at + DIGEST_OFFSET - NAME_LENGTH_OFFSET);
        writeLong(bytes, at, flags, MZXID, mzxid);
        writeLong(bytes, at, flags, MTIME, mtime);
        writeInt(bytes, at, flags, VERSION, version);
        if (kept != 0) {
            writeLong(bytes, at, flags, PZXID, longOr(record, at, PZXID, 0));
            writeOwner(bytes, at, flags, longOr(record, at, OWNER, 0), ownerType(record));
            writeInt(bytes, at, flags, CVERSION, intOrZero(record, at, CVERSION));
            writeInt(bytes, at, flags, AVERSION, intOrZero(record, at, AVERSION));
        }
        return bytes;
    }

    /// Completes a new record, before it becomes part of a tree.
    static void setDigest(byte[] record, int digest) {
        INT.set(record, endOfName(record) + DIGEST_OFFSET, digest);
    }

    /// Copies what the {@link ZnodeDigest} covers after the path: the record's data, then its stat.
    ///
    /// @return the offset in `out` after them
    static int copyDigested(byte[] record, byte[] out, int offset) {
        int at = endOfName(record);
        int dataAt = at + fieldOffset(record[0], NULL_DATA);
        System.arraycopy(record, dataAt, out, offset, record.length - dataAt);
        int longs = offset + record.length - dataAt;
        int ints = longs + 5 * Long.BYTES;
        int owner = ints + 3 * Integer.BYTES;
        long czxid = (long) LONG.get(record, at);
        long ctime = (long) LONG.get(record, at + CTIME_OFFSET);
        LONG.set(out, longs, czxid);
        LONG.set(out, longs + Long.BYTES, longOr(record, at, MZXID, czxid));
        LONG.set(out, longs + 2 * Long.BYTES, longOr(record, at, PZXID, czxid));
        LONG.set(out, longs + 3 * Long.BYTES, ctime);
        LONG.set(out, longs + 4 * Long.BYTES, longOr(record, at, MTIME, ctime));
        INT.set(out, ints, intOrZero(record, at, VERSION));
        INT.set(out, ints + Integer.BYTES, intOrZero(record, at, CVERSION));
        INT.set(out, ints + 2 * Integer.BYTES, intOrZero(record, at, AVERSION));
        LONG.set(out, owner, longOr(record, at, OWNER, 0));
        return owner + Long.BYTES;
    }

    /// Returns a copy of `record` with a new cversion, pzxid and digest: the most common change to a parent.
    static byte[] with(ChildHistory history, int digest, byte[] record) {
        int at = endOfName(record);
        int flags = record[0];
        boolean sameLayout = (flags & PZXID) != 0
                && (flags & CVERSION) != 0
                && history.cversion() != 0
                && history.pzxid() != (long) LONG.get(record, at);
        if (!sameLayout) {
            ZnodeContent content = new ZnodeContent(null, null, stat(record)).withChildHistory(history);
            return of(name(record), content.stat(), ownerType(record), digest, data(record));
        }
        byte[] bytes = record.clone();
        INT.set(bytes, at + DIGEST_OFFSET, digest);
        LONG.set(bytes, at + fieldOffset(flags, PZXID), history.pzxid());
        INT.set(bytes, at + fieldOffset(flags, CVERSION), history.cversion());
        return bytes;
    }

    private static int flags(StoredStat stat) {
        return (stat.mzxid() == stat.czxid() ? 0 : MZXID)
                | (stat.pzxid() == stat.czxid() ? 0 : PZXID)
                | (stat.mtime() == stat.ctime() ? 0 : MTIME)
                | (stat.ephemeralOwner() == 0 ? 0 : OWNER)
                | (stat.version() == 0 ? 0 : VERSION)
                | (stat.cversion() == 0 ? 0 : CVERSION)
                | (stat.aversion() == 0 ? 0 : AVERSION);
    }

    private static void write(byte[] bytes, int at, int flags, StoredStat stat) {
        LONG.set(bytes, at, stat.czxid());
        LONG.set(bytes, at + CTIME_OFFSET, stat.ctime());
        writeLong(bytes, at, flags, MZXID, stat.mzxid());
        writeLong(bytes, at, flags, PZXID, stat.pzxid());
        writeLong(bytes, at, flags, MTIME, stat.mtime());
        writeInt(bytes, at, flags, VERSION, stat.version());
        writeInt(bytes, at, flags, CVERSION, stat.cversion());
        writeInt(bytes, at, flags, AVERSION, stat.aversion());
    }

    private static void writeOwner(byte[] bytes, int at, int flags, long owner, OwnerType type) {
        if ((flags & OWNER) != 0) {
            LONG.set(bytes, at + fieldOffset(flags, OWNER), owner);
            bytes[at + fieldOffset(flags, OWNER) + Long.BYTES] = type.code();
        }
    }

    private static void writeLong(byte[] bytes, int at, int flags, int flag, long value) {
        if ((flags & flag) != 0) {
            LONG.set(bytes, at + fieldOffset(flags, flag), value);
        }
    }

    private static void writeInt(byte[] bytes, int at, int flags, int flag, int value) {
        if ((flags & flag) != 0) {
            INT.set(bytes, at + fieldOffset(flags, flag), value);
        }
    }

    static StoredStat stat(byte[] bytes) {
        int at = endOfName(bytes);
        long czxid = (long) LONG.get(bytes, at);
        long ctime = (long) LONG.get(bytes, at + CTIME_OFFSET);
        return new StoredStat(
                czxid,
                longOr(bytes, at, MZXID, czxid),
                ctime,
                longOr(bytes, at, MTIME, ctime),
                intOrZero(bytes, at, VERSION),
                intOrZero(bytes, at, CVERSION),
                intOrZero(bytes, at, AVERSION),
                longOr(bytes, at, OWNER, 0),
                longOr(bytes, at, PZXID, czxid));
    }

    /// Returns the stat as clients see it.
    static Stat stat(byte[] bytes, int dataLength, int children) {
        int at = endOfName(bytes);
        long czxid = (long) LONG.get(bytes, at);
        long ctime = (long) LONG.get(bytes, at + CTIME_OFFSET);
        return new Stat(
                czxid,
                longOr(bytes, at, MZXID, czxid),
                ctime,
                longOr(bytes, at, MTIME, ctime),
                intOrZero(bytes, at, VERSION),
                2 * intOrZero(bytes, at, CVERSION) - children,
                intOrZero(bytes, at, AVERSION),
                ownerType(bytes) == OwnerType.SESSION ? longOr(bytes, at, OWNER, 0) : 0,
                dataLength,
                children,
                longOr(bytes, at, PZXID, czxid));
    }

    static int digest(byte[] bytes) {
        return (int) INT.get(bytes, endOfName(bytes) + DIGEST_OFFSET);
    }

    static long pzxid(byte[] bytes) {
        int at = endOfName(bytes);
        return longOr(bytes, at, PZXID, (long) LONG.get(bytes, at));
    }

    static long owner(byte[] bytes) {
        return longOr(bytes, endOfName(bytes), OWNER, 0);
    }

    static OwnerType ownerType(byte[] bytes) {
        return (bytes[0] & OWNER) == 0
                ? OwnerType.NONE
                : OwnerType.ofCode(bytes[endOfName(bytes) + fieldOffset(bytes[0], OWNER) + Long.BYTES]);
    }

    static int version(byte[] bytes) {
        return intOrZero(bytes, endOfName(bytes), VERSION);
    }

    static int aversion(byte[] bytes) {
        return intOrZero(bytes, endOfName(bytes), AVERSION);
    }

    static int cversion(byte[] bytes) {
        return intOrZero(bytes, endOfName(bytes), CVERSION);
    }

    private static long longOr(byte[] bytes, int at, int flag, long otherwise) {
        return (bytes[0] & flag) == 0 ? otherwise : (long) LONG.get(bytes, at + fieldOffset(bytes[0], flag));
    }

    private static int intOrZero(byte[] bytes, int at, int flag) {
        return (bytes[0] & flag) == 0 ? 0 : (int) INT.get(bytes, at + fieldOffset(bytes[0], flag));
    }

    /// Returns the offset of the field for `flag`, relative to the end of the name. Fields are in flag order.
    private static int fieldOffset(int flags, int flag) {
        int before = flags & (flag - 1);
        return OPTIONAL_OFFSET
                + Long.BYTES * Integer.bitCount(before & LONGS)
                + ((before & OWNER) == 0 ? 0 : Byte.BYTES)
                + Integer.BYTES * Integer.bitCount(before & INTS);
    }

    static ZnodeName name(byte[] bytes) {
        int end = endOfName(bytes);
        return new ZnodeName(bytes, end - lengthOfName(bytes), end);
    }

    /// Compares the name in `name` from `from` to `to` (exclusive) with that of `record`.
    static int compareName(byte[] name, int from, int to, byte[] record) {
        int length = lengthOfName(record);
        return ZnodeName.compare(name, from, to - from, record, NAME_LENGTH_OFFSET + sizeOfVarint(length), length);
    }

    /// Returns the record truncated after the name.
    static byte[] truncateAfterName(byte[] bytes) {
        int end = endOfName(bytes);
        return end == bytes.length ? bytes : Arrays.copyOf(bytes, end);
    }

    private static int endOfName(byte[] bytes) {
        int length = bytes[NAME_LENGTH_OFFSET];
        return length >= 0 ? NAME_LENGTH_OFFSET + 1 + length : endOfLongName(bytes);
    }

    private static int endOfLongName(byte[] bytes) {
        int length = lengthOfLongName(bytes);
        return NAME_LENGTH_OFFSET + sizeOfVarint(length) + length;
    }

    static int lengthOfName(byte[] bytes) {
        int length = bytes[NAME_LENGTH_OFFSET];
        return length >= 0 ? length : lengthOfLongName(bytes);
    }

    private static int lengthOfLongName(byte[] bytes) {
        int at = NAME_LENGTH_OFFSET;
        int length = 0;
        int shift = 0;
        while (bytes[at] < 0) {
            length |= (bytes[at++] & 0x7F) << shift;
            shift += 7;
        }
        return length | (bytes[at] << shift);
    }

    private static int startOfData(byte[] bytes) {
        return endOfName(bytes) + fieldOffset(bytes[0], NULL_DATA);
    }

    /// A copy of the data; null if there is none.
    static byte @Nullable [] data(byte[] bytes) {
        return (bytes[0] & NULL_DATA) != 0 ? null : Arrays.copyOfRange(bytes, startOfData(bytes), bytes.length);
    }

    /// Writes the data as a jute buffer.
    static void writeData(byte[] bytes, JuteWriter out) {
        if ((bytes[0] & NULL_DATA) != 0) {
            out.writeBuffer(null);
        } else {
            int from = startOfData(bytes);
            out.writeInt(bytes.length - from);
            out.writeBytes(bytes, from, bytes.length - from);
        }
    }

    static int dataLength(byte[] bytes) {
        return bytes.length - startOfData(bytes);
    }

    private static void writeVarint(byte[] bytes, int from, int value) {
        int at = from;
        int rest = value;
        while (rest > 0x7F) {
            bytes[at++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        bytes[at] = (byte) rest;
    }

    private static int sizeOfVarint(int value) {
        return value <= 0x7F ? 1 : (31 - Integer.numberOfLeadingZeros(value)) / 7 + 1;
    }
}
