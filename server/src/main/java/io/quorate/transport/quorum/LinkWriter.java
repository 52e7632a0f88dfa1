package io.quorate.transport.quorum;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.util.ReferenceCountUtil;
import io.quorate.replica.Event;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Writes the output of a link: a sequence of packets and, towards a learner, long messages between them.
/// Output after a long message is queued until that message is sent. Owned by the link's event loop.
final class LinkWriter {
    /// How long a COMMIT may wait to share a flush with the next proposal, if no client is known to wait for it.
    private static final long FLUSH_DELAY_MILLIS = 1;

    private final QuorumPort port;
    private final LinkActivity activity;
    private final LinkTraffic traffic;
    private final Consumer<String> closeLink;

    /// The output that waits for the current long message: {@link ByteBuf}s and further {@link LongMessage}s.
    private final Deque<Object> waiting = new ArrayDeque<>();

    private @Nullable LongMessageSender sender;
    private long waitingBytes;
    private boolean closed;

    /// The scheduled flush of delayed output; null if there is none.
    private @Nullable Future<?> nextFlush;

    /// @param closeLink closes the link, with a reason
    LinkWriter(QuorumPort port, LinkActivity activity, LinkTraffic traffic, Consumer<String> closeLink) {
        this.port = port;
        this.activity = activity;
        this.traffic = traffic;
        this.closeLink = closeLink;
    }

    /// Releases all output of the closed link.
    void end() {
        closed = true;
        if (nextFlush != null) {
            nextFlush.cancel(false);
        }
        if (sender != null) {
            sender.stop();
        }
        waiting.forEach(ReferenceCountUtil::release);
        waiting.clear();
    }

    /// Sends a batch with one flush.
    ///
    /// @param atOnce whether to flush immediately
    void deliver(PacketBatch delivered, Channel to, boolean atOnce) {
        delivered.pieces().forEach(piece -> enqueue(to, piece));
        if (atOnce) {
            flush(to);
        } else if (nextFlush == null) {
            nextFlush = to.eventLoop().schedule(() -> flush(to), FLUSH_DELAY_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    void flush(Channel to) {
        if (nextFlush != null) {
            nextFlush.cancel(false);
            nextFlush = null;
        }
        to.flush();
    }

    /// Writes a buffer or starts a long message, or queues it while another long message is being sent.
    private void enqueue(Channel to, Object piece) {
        if (closed) {
            ReferenceCountUtil.release(piece);
        } else if (sender == null) {
            send(to, piece);
        } else {
            waiting.add(piece);
            waitingBytes += piece instanceof ByteBuf bytes ? bytes.readableBytes() : 0;
        }
        long bytes = waitingBytes(to);
        if (port.exceedsLimit(bytes)) {
            closeLink.accept(bytes + " bytes wait to be read by the peer, which exceeds the memory limit of "
                    + port.settings().maxOutboundBytes()
                    + " bytes for all peers. Check the peer and its network, or raise this server's heap");
        }
    }

    /// The bytes that have not been passed to the OS yet.
    long waitingBytes(Channel to) {
        ChannelOutboundBuffer buffer = to.unsafe().outboundBuffer();
        return waitingBytes + (buffer == null ? 0 : buffer.totalPendingWriteBytes());
    }

    private void send(Channel to, Object piece) {
        if (piece instanceof LongMessage message) {
            sender = new LongMessageSender(message, to, () -> sent(to, message), reason -> failed(message, reason));
            activity.setStreaming(true);
            sender.start();
        } else {
            traffic.timeWrite(to.write(piece));
        }
    }

    private void sent(Channel to, LongMessage message) {
        sender = null;
        activity.setStreaming(false);
        post(message.sent());
        while (sender == null && !closed && !waiting.isEmpty()) {
            Object next = waiting.remove();
            waitingBytes -= next instanceof ByteBuf bytes ? bytes.readableBytes() : 0;
            send(to, next);
        }
        to.flush();
    }

    private void failed(LongMessage message, String reason) {
        post(message.failed(reason));
        closeLink.accept("the history could not be sent completely: " + reason);
    }

    private void post(@Nullable Event event) {
        if (event != null && !closed) {
            port.inbox().post(event);
        }
    }
}
