package io.quorate.protocol;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Writes jute primitives into a growing array. {@link #reset()} keeps the array for reuse.
///
/// With an {@link Overflow}, the array has a maximum size, and {@link #size()} counts only the bytes still in
/// it.
public final class JuteWriter {
    /// Receives the output that does not fit into the array.
    public interface Overflow {
        /// Receives the next bytes of the output. The writer may overwrite them after this call returns.
        void write(byte[] bytes, int from, int length);
    }

    private static final int DEFAULT_CAPACITY = 128;

    /// After the first overflow, arrays longer than this are passed on without copying.
    private static final int OVERFLOW_COPY_THRESHOLD = 512;

    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private final int maxCapacity;
    private final @Nullable Overflow overflow;
    private byte[] bytes;
    private int size;

    /// Arrays longer than this go straight to the overflow.
    private int copyThreshold;

    public JuteWriter() {
        this(DEFAULT_CAPACITY);
    }

    public JuteWriter(int initialCapacity) {
        this(initialCapacity, Integer.MAX_VALUE, null);
    }

    /// @param maxCapacity the maximum size of the array; at least the size of a long
    /// @param overflow may be null
    public JuteWriter(int initialCapacity, int maxCapacity, @Nullable Overflow overflow) {
        this.bytes = new byte[initialCapacity];
        this.maxCapacity = maxCapacity;
        this.copyThreshold = maxCapacity;
        this.overflow = overflow;
    }

    public void writeByte(int value) {
        ensureCapacity(1);
        bytes[size++] = (byte) value;
    }

    public void writeBoolean(boolean value) {
        writeByte(value ? 1 : 0);
    }

    public void writeInt(int value) {
        ensureCapacity(Integer.BYTES);
        putInt(size, value);
        size += Integer.BYTES;
    }

    public void writeLong(long value) {
        ensureCapacity(Long.BYTES);
        LONG.set(bytes, size, value);
        size += Long.BYTES;
    }

    public void writeBuffer(byte @Nullable [] value) {
        if (value == null) {
            writeInt(-1);
        } else {
            writeInt(value.length);
            writeBytes(value);
        }
    }

    /// Writes standard UTF-8, also for supplementary characters, which ZooKeeper encodes in a form that it
    /// cannot read back.
    public void writeString(@Nullable String value) {
        writeBuffer(value == null ? null : value.getBytes(StandardCharsets.UTF_8));
    }

    /// Writes raw bytes without a length prefix.
    public void writeBytes(byte[] value) {
        writeBytes(value, 0, value.length);
    }

    public void writeBytes(byte[] value, int from, int length) {
        if (length > copyThreshold && overflow != null) {
            flushTo(overflow);
            overflow.write(value, from, length);
            return;
        }
        ensureCapacity(length);
        System.arraycopy(value, from, bytes, size, length);
        size += length;
    }

    /// Begins a buffer whose length is not known yet.
    ///
    /// @return the position to pass to {@link #endBuffer}
    public int beginBuffer() {
        writeInt(0);
        return size;
    }

    /// Ends the buffer that started at `begin`, and fills in its length.
    public void endBuffer(int begin) {
        putInt(begin - Integer.BYTES, size - begin);
    }

    /// The number of bytes written.
    public int size() {
        return size;
    }

    /// Returns a copy of the written bytes.
    public byte[] toByteArray() {
        return Arrays.copyOf(bytes, size);
    }

    /// Returns the written bytes, without copying if they fill the array. The writer must not be used
    /// afterwards.
    public byte[] finish() {
        return size == bytes.length ? bytes : toByteArray();
    }

    /// Returns the internal array, whose first {@link #size()} bytes are valid until the next write or reset.
    public byte[] buffer() {
        return bytes;
    }

    public void reset() {
        size = 0;
        copyThreshold = maxCapacity;
    }

    /// Small enough to be inlined by both JIT compilers.
    private void ensureCapacity(int extraBytes) {
        if (bytes.length - size < extraBytes) {
            makeRoom(extraBytes);
        }
    }

    private void makeRoom(int extraBytes) {
        if (overflow != null && extraBytes > maxCapacity - size) {
            flushTo(overflow);
        }
        int needed = Math.addExact(size, extraBytes);
        if (needed > bytes.length) {
            long doubled = Math.min(Math.min(2L * bytes.length, maxCapacity), Integer.MAX_VALUE - 8);
            bytes = Arrays.copyOf(bytes, Math.max(needed, (int) doubled));
        }
    }

    private void flushTo(Overflow target) {
        target.write(bytes, 0, size);
        size = 0;
        copyThreshold = OVERFLOW_COPY_THRESHOLD;
    }

    private void putInt(int index, int value) {
        INT.set(bytes, index, value);
    }
}
