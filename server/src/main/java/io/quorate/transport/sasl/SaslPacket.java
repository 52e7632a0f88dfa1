package io.quorate.transport.sasl;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.codec.CorruptedFrameException;
import org.jspecify.annotations.Nullable;

/// A packet of the SASL exchange between two servers (ZooKeeper's `QuorumAuthPacket`):
///
/// ```
/// long    magic number
/// int     status
/// buffer  token
/// ```
record SaslPacket(Status status, byte[] token) {
    private static final long MAGIC = 0x5F2435013501EDCCL;
    private static final int STATUS_AT = Long.BYTES;
    private static final int LENGTH_AT = STATUS_AT + Integer.BYTES;
    private static final int TOKEN_AT = LENGTH_AT + Integer.BYTES;

    /// Kerberos tickets have only a few kilobytes.
    private static final int MAX_TOKEN_BYTES = 1 << 20;

    private static final byte[] EMPTY_TOKEN = {};

    enum Status {
        IN_PROGRESS(0),
        SUCCESS(1),
        ERROR(-1);

        private final int code;

        Status(int code) {
            this.code = code;
        }

        private static Status of(int code) {
            return code == SUCCESS.code ? SUCCESS : code == IN_PROGRESS.code ? IN_PROGRESS : ERROR;
        }
    }

    static SaslPacket of(Status status, byte @Nullable [] token) {
        return new SaslPacket(status, token == null ? EMPTY_TOKEN : token);
    }

    /// Whether a packet starts at offset `at`; null if more bytes are needed.
    static @Nullable Boolean startsAt(ByteBuf in, int at) {
        return in.writerIndex() - at < Long.BYTES ? null : in.getLong(at) == MAGIC;
    }

    /// Consumes the next packet; null if it is incomplete.
    static @Nullable SaslPacket read(ByteBuf in) {
        if (in.readableBytes() < TOKEN_AT) {
            return null;
        }
        int at = in.readerIndex();
        int length = Math.max(0, in.getInt(at + LENGTH_AT));
        if (in.getLong(at) != MAGIC || length > MAX_TOKEN_BYTES) {
            throw new CorruptedFrameException("expected a SASL packet, but its magic number or length is invalid");
        }
        if (in.readableBytes() < TOKEN_AT + length) {
            return null;
        }
        Status status = Status.of(in.getInt(at + STATUS_AT));
        byte[] token = length == 0 ? EMPTY_TOKEN : new byte[length];
        in.skipBytes(TOKEN_AT).readBytes(token);
        return new SaslPacket(status, token);
    }

    /// The encoded size.
    int bytes() {
        return TOKEN_AT + token.length;
    }

    ByteBuf encode(ByteBufAllocator allocator) {
        return allocator
                .buffer(bytes())
                .writeLong(MAGIC)
                .writeInt(status.code)
                .writeInt(token.length)
                .writeBytes(token);
    }
}
