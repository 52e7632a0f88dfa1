package io.quorate.transport.clients;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;
import io.quorate.protocol.client.ClientOutput;
import io.quorate.protocol.client.EventRun;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ResponseSize;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.protocol.client.WatchEvents;
import io.quorate.transport.EventLoops;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// One connection's part of the {@link OutputMemory}. If that is full, it closes the connections that have stopped
/// reading. Owned by the connection's event loop.
///
/// A client that reads is closed only at twice that memory. Large reads wait before, so this takes a client that
/// falls ever further behind the writes of others.
final class OutputShare {
    /// A client with less unread output is never closed.
    private static final int MIN_BYTES = 256 << 10;

    private static final int MESSAGE_BYTES = 100;
    private static final int RUN_BYTES = 256;
    private static final int REFERENCE_BYTES = 8;
    private static final int CHECK_MILLIS = 100;

    private final Channel channel;
    private final OutputMemory memory;
    private final Consumer<String> close;

    private long ownBytes;
    private long sharedBytes;
    private long listBytes;

    private long reportedOwnBytes;
    private long reportedSharedBytes;
    private long reportedEncodedBytes;

    private int messages;

    /// No message is from before this turnover. It advances to the next when the `messagesBeforeNext` are gone.
    private long oldestTurnover;

    private long nextTurnover;
    private int messagesBeforeNext;

    private boolean isCheckScheduled;

    /// Counted in checks, so that a pause of this server is not held against the client.
    private int millisWithoutProgress;

    private int stoppedMillis;

    OutputShare(Channel channel, OutputMemory memory, Consumer<String> close) {
        this.channel = channel;
        this.memory = memory;
        this.close = close;
    }

    /// About the size of the reply's frame, or more.
    static long bytesOf(ServerMessage.Reply reply) {
        return MESSAGE_BYTES + ResponseSize.of(reply.body());
    }

    void onSession(int timeoutMillis) {
        stoppedMillis = timeoutMillis / 3;
    }

    /// The next messages were produced at this turnover.
    void beginBatch(long turnover) {
        if (messages == 0) {
            oldestTurnover = turnover;
        } else if (messagesBeforeNext == 0) {
            nextTurnover = turnover;
            messagesBeforeNext = messages;
        }
    }

    void add(ClientOutput output) {
        count(output, 1);
    }

    void remove(ClientOutput output) {
        count(output, -1);
        if (messagesBeforeNext > 0 && --messagesBeforeNext == 0) {
            oldestTurnover = nextTurnover;
        }
    }

    private void count(ClientOutput output, int sign) {
        messages += sign;
        if (output instanceof ServerMessage.Reply reply) {
            count(reply.body(), sign);
        } else if (output instanceof ServerMessage.Notification event) {
            ownBytes += (long) sign * REFERENCE_BYTES;
            sharedBytes += sign * WatchEvents.bytesOf(event);
        } else if (output instanceof EventRun run) {
            ownBytes += (long) sign * RUN_BYTES;
            sharedBytes += sign * run.events().bytes();
        }
    }

    private void count(Response body, int sign) {
        long bytes = ResponseSize.of(body);
        if (bytes > ResponseSize.MAX_COPIED_BYTES) {
            byte[] names = ResponseSize.encodedNames(body);
            if (names == null) {
                long values = ResponseSize.ofTreeValues(body);
                sharedBytes += sign * values;
                bytes -= values;
            } else {
                memory.countList(names, sign);
                listBytes += sign * bytes;
                bytes = 0;
            }
        }
        ownBytes += sign * (MESSAGE_BYTES + bytes);
    }

    /// The socket has taken output.
    void onProgress() {
        millisWithoutProgress = 0;
    }

    /// The frames that the socket has not taken yet.
    long encodedBytes() {
        ChannelOutboundBuffer written = channel.unsafe().outboundBuffer();
        return written == null ? 0 : written.totalPendingWriteBytes();
    }

    /// Updates the totals. That costs nothing while the socket takes all output at once.
    void report() {
        long encodedBytes = encodedBytes();
        if (ownBytes != reportedOwnBytes
                || sharedBytes != reportedSharedBytes
                || encodedBytes != reportedEncodedBytes) {
            memory.add(
                    ownBytes - reportedOwnBytes,
                    sharedBytes - reportedSharedBytes,
                    encodedBytes - reportedEncodedBytes);
            reportedOwnBytes = ownBytes;
            reportedSharedBytes = sharedBytes;
            reportedEncodedBytes = encodedBytes;
        }
        // No event tells when the socket takes the last frames.
        if (!isCheckScheduled && (waitingBytes() > MIN_BYTES || encodedBytes > 0)) {
            isCheckScheduled = true;
            EventLoops.schedule(channel.eventLoop(), TimeUnit.MILLISECONDS.toNanos(CHECK_MILLIS), () -> {
                isCheckScheduled = false;
                millisWithoutProgress += CHECK_MILLIS;
                if (!closeIfTooFarBehind()) {
                    report();
                }
            });
        }
    }

    /// Returns whether the connection was closed.
    boolean closeIfTooFarBehind() {
        if (waitingBytes() <= MIN_BYTES) {
            return false;
        }
        boolean hasStopped = millisWithoutProgress > stoppedMillis;
        long limitBytes = hasStopped ? memory.limitBytes() / 2 : memory.limitBytes();
        if (memory.bytesSince(oldestTurnover) <= limitBytes) {
            return false;
        }
        close.accept("%d bytes wait to be read, the client %s, and unread output takes more than %d bytes of memory"
                .formatted(waitingBytes(), hasStopped ? "has stopped reading" : "reads too slowly", limitBytes));
        return true;
    }

    /// Whether the replies to more requests would leave room for other clients.
    boolean hasRoom() {
        return waitingBytes() + 2L * ConnectionLimits.REPLY_WINDOW_BYTES < memory.limitBytes() / 2
                && memory.bytesSince(oldestTurnover) < memory.limitBytes() / 2;
    }

    private long waitingBytes() {
        return ownBytes + sharedBytes + listBytes;
    }
}
