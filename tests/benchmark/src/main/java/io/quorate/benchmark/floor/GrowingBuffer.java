package io.quorate.benchmark.floor;

import java.nio.ByteBuffer;

/// A direct buffer that is filled at its position, and doubles when it is full. The clients limit their requests in
/// flight, and with that its size.
final class GrowingBuffer {
    private static final int INITIAL_BYTES = 1024 * 1024;

    private ByteBuffer bytes = ByteBuffer.allocateDirect(INITIAL_BYTES);

    int size() {
        return bytes.position();
    }

    /// The buffer, with room for at least `room` more bytes. Valid until the next call.
    ByteBuffer withRoom(int room) {
        if (bytes.remaining() < room) {
            bytes = ByteBuffer.allocateDirect(2 * (size() + room)).put(bytes.flip());
        }
        return bytes;
    }

    /// Appends the `length` bytes at `at`.
    void put(ByteBuffer from, int at, int length) {
        withRoom(length).put(size(), from, at, length).position(size() + length);
    }

    /// A view of the content.
    ByteBuffer content() {
        return bytes.slice(0, size());
    }

    /// Removes the first `count` bytes.
    void remove(int count) {
        if (count > 0) {
            bytes.flip().position(count).compact();
        }
    }

    void clear() {
        bytes.clear();
    }
}
