package io.quorate.transport.clients;

import io.netty.buffer.ByteBuf;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.SocketChannel;
import io.quorate.protocol.client.ClientOutput;
import io.quorate.protocol.client.EventRun;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.transport.accounts.ClientAccount;
import io.quorate.transport.tls.Encryption;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/// The output that one client has not read yet. Messages are encoded only when the socket is writable. So
/// neither slow readers nor huge replies fill the memory with frames, and one client does not delay the others
/// on its event loop. Owned by that loop.
final class UnreadOutput {
    /// After about this many bytes, the connection yields to the others.
    private static final int TURN_BYTES = 64 << 10;

    /// Limits how much output is encoded before the client has read it. A piece has a quarter of the high mark, so
    /// that only a full socket makes the channel unwritable.
    static final WriteBufferWaterMark LARGE_PIECES = new WriteBufferWaterMark(TURN_BYTES, 4 * TURN_BYTES);

    private static final WriteBufferWaterMark SMALL_PIECES = new WriteBufferWaterMark(4 << 10, 16 << 10);

    private final SocketChannel channel;
    private final OutputMemory memory;
    private final OutputShare share;

    /// Null instead of empty. It is the queue of the oldest batch, which saves a copy of each message.
    private @Nullable ArrayDeque<ClientOutput> messages;

    /// How much of the first message has been written: bytes of a long reply, or the index in a run of events.
    private int firstMessageOffset;

    private final LargeReply largeReply = new LargeReply();
    private boolean writing;

    UnreadOutput(SocketChannel channel, OutputMemory memory, OutputShare share) {
        this.channel = channel;
        this.memory = memory;
        this.share = share;
    }

    /// Takes ownership of `more`, whose messages have been added to the {@link OutputShare}.
    void add(ArrayDeque<ClientOutput> more) {
        if (messages != null) {
            messages.addAll(more);
        } else if (!more.isEmpty()) {
            messages = more;
        }
    }

    LargeReply largeReply() {
        return largeReply;
    }

    boolean isEmpty() {
        return messages == null;
    }

    /// Whether the socket has taken all output.
    boolean isFlushed() {
        return messages == null && share.encodedBytes() == 0;
    }

    /// Writes and flushes while the socket is writable, for at most one turn.
    ///
    /// @return whether more could be written immediately
    boolean write(FrameWriter writer, ClientAccount account) {
        if (writing || messages == null) {
            // A flush can fire a writability event, which calls this method again.
            return false;
        }
        writing = true;
        WriteBufferWaterMark pieces = memory.hasMuchEncoded() ? SMALL_PIECES : LARGE_PIECES;
        if (channel.config().getWriteBufferLowWaterMark() != pieces.low()) {
            channel.config().setWriteBufferWaterMark(pieces);
        }
        int turn = 0;
        while (messages != null && (turn < TURN_BYTES || isWithinReply(messages)) && channel.isWritable()) {
            ByteBuf out = encodeNext(messages, writer, pieces.low());
            if (messages.isEmpty()) {
                messages = null;
            }
            turn += out.readableBytes();
            var _ = channel.writeAndFlush(out);
        }
        writing = false;
        account.onWritten(turn);
        if (turn > 0) {
            share.onProgress();
        }
        return messages != null && channel.isWritable();
    }

    /// After a turn of another connection, the reply would have to be encoded again.
    private boolean isWithinReply(ArrayDeque<ClientOutput> queue) {
        return firstMessageOffset > 0 && queue.element() instanceof ServerMessage.Reply;
    }

    /// Returns about one piece of short messages from the head of the queue, or the next piece of a long one.
    private ByteBuf encodeNext(ArrayDeque<ClientOutput> queue, FrameWriter writer, int pieceBytes) {
        writer.beginShortFrames();
        while (!queue.isEmpty() && writer.shortFrameBytes() < pieceBytes && !isWithinReply(queue)) {
            ClientOutput next = queue.element();
            if (next instanceof ServerMessage.Reply reply) {
                if (OutputShare.bytesOf(reply) > pieceBytes) {
                    break;
                }
                writer.addShortFrame(reply);
            } else if (next instanceof EventRun run) {
                firstMessageOffset = writer.addEvents(run, firstMessageOffset, pieceBytes);
            } else {
                writer.addShortFrame((ServerMessage) next);
            }
            removeIfWritten(queue);
        }
        return writer.shortFrameBytes() > 0
                ? writer.shortFrames(channel.alloc())
                : nextPiece(queue, writer, pieceBytes);
    }

    private ByteBuf nextPiece(ArrayDeque<ClientOutput> queue, FrameWriter writer, int pieceBytes) {
        ServerMessage.Reply reply = (ServerMessage.Reply) queue.element();
        // Java's TLS encrypts only from arrays, and a socket sends only from direct memory.
        ByteBuf out = Encryption.isOn(channel)
                ? channel.alloc().heapBuffer(Integer.BYTES + pieceBytes)
                : channel.alloc().ioBuffer(Integer.BYTES + pieceBytes);
        try {
            boolean isFirst = firstMessageOffset == 0;
            firstMessageOffset = writer.append(reply, firstMessageOffset, pieceBytes, out);
            if (isFirst) {
                largeReply.onSent(reply.xid(), out.getInt(0));
            }
        } catch (RuntimeException | OutOfMemoryError e) {
            out.release();
            throw e;
        }
        removeIfWritten(queue);
        return out;
    }

    private void removeIfWritten(ArrayDeque<ClientOutput> queue) {
        if (firstMessageOffset == 0) {
            share.remove(queue.remove());
        }
    }

    /// Discards the output of a closed connection.
    void discard() {
        if (messages != null) {
            messages.forEach(share::remove);
            messages = null;
        }
        share.report();
    }
}
