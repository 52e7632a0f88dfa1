package io.quorate.transport.clients;

import io.netty.buffer.ByteBuf;
import io.quorate.replica.PendingQueue;
import org.jspecify.annotations.Nullable;

/// The unprocessed input of a client, split into frames. Owned by one event loop.
///
/// The socket's buffers are kept as they are, and each is released once it has been read. A pipelining client
/// usually leaves a partial frame behind, so the input may never be empty.
final class IncomingFrames {
    private static final int LENGTH_BYTES = 4;

    /// No buffer in the queue is empty.
    private final PendingQueue<ByteBuf> pieces = new PendingQueue<>();

    private int readableBytes;

    /// Takes ownership of `more`.
    void add(ByteBuf more) {
        int bytes = more.readableBytes();
        ByteBuf last = pieces.peekLast();
        if (bytes == 0) {
            more.release();
        } else if (last != null && last.writableBytes() >= bytes) {
            // A client that sends single bytes must not cost one buffer per byte.
            last.writeBytes(more);
            more.release();
        } else {
            pieces.add(more);
        }
        readableBytes += bytes;
    }

    int bytes() {
        return readableBytes;
    }

    /// Whether the length of the next frame has arrived.
    boolean hasLength() {
        return readableBytes >= LENGTH_BYTES;
    }

    /// The length field of the next frame, not validated.
    int length() {
        ByteBuf first = pieces.element();
        if (first.readableBytes() >= LENGTH_BYTES) {
            return first.getInt(first.readerIndex());
        }
        int length = 0;
        int known = 0;
        for (ByteBuf piece : pieces) {
            for (int at = piece.readerIndex(); at < piece.writerIndex() && known < LENGTH_BYTES; at++) {
                length = length << Byte.SIZE | piece.getUnsignedByte(at);
                known++;
            }
        }
        return length;
    }

    /// Whether the next frame, which has `length` bytes, has arrived completely.
    boolean isComplete(int length) {
        return readableBytes - LENGTH_BYTES >= length;
    }

    /// Removes and returns the next frame, which must be complete.
    byte[] take(int length) {
        byte[] frame = new byte[length];
        take(length, frame);
        return frame;
    }

    /// Removes the next frame and copies it to the start of `target`.
    void take(int length, byte[] target) {
        ByteBuf first = pieces.element();
        int frameBytes = LENGTH_BYTES + length;
        if (first.readableBytes() > frameBytes) {
            // The usual case for pipelined requests.
            int at = first.readerIndex();
            first.getBytes(at + LENGTH_BYTES, target, 0, length).readerIndex(at + frameBytes);
            readableBytes -= frameBytes;
        } else {
            consume(LENGTH_BYTES, null);
            consume(length, target);
        }
    }

    private void consume(int length, byte @Nullable [] target) {
        int done = 0;
        while (done < length) {
            ByteBuf first = pieces.element();
            int bytes = Math.min(length - done, first.readableBytes());
            if (target == null) {
                first.skipBytes(bytes);
            } else {
                first.readBytes(target, done, bytes);
            }
            done += bytes;
            if (!first.isReadable()) {
                pieces.remove().release();
            }
        }
        readableBytes -= length;
    }

    /// Releases all buffered input.
    void discard() {
        pieces.forEach(ByteBuf::release);
        pieces.clear();
        readableBytes = 0;
    }
}
