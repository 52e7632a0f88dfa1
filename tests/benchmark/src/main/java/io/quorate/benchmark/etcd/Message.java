package io.quorate.benchmark.etcd;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;

/// A message of Protocol Buffers, with the two types of field that etcd's API uses: numbers and bytes. An absent
/// field is zero or empty.
///
/// @param bytes the encoded fields, from index 0 to the limit
record Message(ByteBuffer bytes) {
    static final Message EMPTY = new Message(ByteBuffer.allocate(0));

    private static final int NUMBER = 0;
    private static final int BYTES = 2;
    private static final int TYPE_BITS = 3;

    /// A copy with one more field.
    Message with(int field, long number) {
        ByteArrayOutputStream out = begin(field, NUMBER);
        writeVarint(number, out);
        return new Message(ByteBuffer.wrap(out.toByteArray()));
    }

    /// A copy with one more field.
    Message with(int field, byte[] value) {
        ByteArrayOutputStream out = begin(field, BYTES);
        writeVarint(value.length, out);
        out.writeBytes(value);
        return new Message(ByteBuffer.wrap(out.toByteArray()));
    }

    byte[] toArray() {
        byte[] array = new byte[bytes.limit()];
        bytes.get(0, array);
        return array;
    }

    private ByteArrayOutputStream begin(int field, int type) {
        var out = new ByteArrayOutputStream();
        out.writeBytes(toArray());
        writeVarint(field << TYPE_BITS | type, out);
        return out;
    }

    private static void writeVarint(long number, ByteArrayOutputStream out) {
        long rest = number;
        for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
            out.write((int) rest | 0x80);
        }
        out.write((int) rest);
    }

    long number(int field) {
        ByteBuffer in = bytes.duplicate();
        return seek(in, field, NUMBER) ? readVarint(in) : 0;
    }

    /// The first field with this number, as a nested message or as plain {@link #bytes}.
    Message part(int field) {
        ByteBuffer in = bytes.duplicate();
        if (!seek(in, field, BYTES)) {
            return EMPTY;
        }
        int length = (int) readVarint(in);
        return new Message(in.slice(in.position(), length));
    }

    /// Advances to the value of a field. A malformed message causes a runtime exception.
    private static boolean seek(ByteBuffer in, int field, int type) {
        while (in.hasRemaining()) {
            long tag = readVarint(in);
            if (tag == (field << TYPE_BITS | type)) {
                return true;
            }
            long value = readVarint(in);
            long found = tag & ((1 << TYPE_BITS) - 1);
            if (found == BYTES && value >= 0 && value <= in.remaining()) {
                in.position(in.position() + (int) value);
            } else if (found != NUMBER) {
                throw new IllegalArgumentException("field " + (tag >>> TYPE_BITS) + " of a message is malformed");
            }
        }
        return false;
    }

    private static long readVarint(ByteBuffer in) {
        long number = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = in.get();
            number |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return number;
            }
        }
    }
}
