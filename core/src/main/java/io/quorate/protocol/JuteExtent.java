package io.quorate.protocol;

/// Measures the size of a record that may have arrived only in part. The caller skips the fields one by one and
/// then calls {@link #size()}. If the available bytes end before a length or count, the size is unknown.
public final class JuteExtent {
    private final byte[] bytes;
    private final int start;
    private final int end;
    private final int maxBufferBytes;
    private long position;
    private boolean sizeKnown = true;

    /// @param maxBufferBytes the maximum accepted length of a buffer or string
    public JuteExtent(byte[] bytes, int offset, int length, int maxBufferBytes) {
        this.bytes = bytes;
        this.start = offset;
        this.position = offset;
        this.end = offset + length;
        this.maxBufferBytes = maxBufferBytes;
    }

    /// Skips fields of a fixed size.
    public void skip(int count) {
        position += count;
    }

    /// Skips a buffer or a string.
    ///
    /// @return its length, 0 if it is null, -1 if the length has not arrived yet
    /// @throws MalformedException if the length is out of range
    public int skipBuffer(String field) {
        int length = peek();
        if (!sizeKnown) {
            return -1;
        }
        if (length < -1 || length > maxBufferBytes) {
            throw new MalformedException(
                    field + " at byte " + (position - start) + " declares " + length + " bytes; expected -1 to "
                            + maxBufferBytes,
                    length > 0);
        }
        position += Integer.BYTES + Math.max(length, 0);
        return Math.max(length, 0);
    }

    /// Skips the count of a vector.
    ///
    /// @return the count, or 0 if the vector is null or the count has not arrived yet
    /// @throws MalformedException if that many elements would exceed the maximum buffer size
    public int skipCount(int minBytesPerElement, String field) {
        int count = peek();
        if (!sizeKnown) {
            return 0;
        }
        if (count < -1 || count > maxBufferBytes / minBytesPerElement) {
            throw new MalformedException(
                    field + " at byte " + (position - start) + " declares " + count + " elements; expected -1 to "
                            + maxBufferBytes / minBytesPerElement,
                    count > 0);
        }
        position += Integer.BYTES;
        return Math.max(count, 0);
    }

    /// Whether all lengths and counts skipped so far were available.
    public boolean isSizeKnown() {
        return sizeKnown;
    }

    /// Returns the total size of the skipped fields, even if not all their bytes have arrived, or -1 if it is
    /// unknown.
    ///
    /// @throws MalformedException if the size exceeds the maximum array length
    public int size() {
        if (position - start > Integer.MAX_VALUE - 8) {
            throw new MalformedException("record of " + (position - start) + " bytes; expected less than 2 GiB");
        }
        return sizeKnown ? (int) (position - start) : -1;
    }

    private int peek() {
        sizeKnown = sizeKnown && position + Integer.BYTES <= end;
        return sizeKnown ? JuteReader.intAt(bytes, (int) position) : 0;
    }
}
