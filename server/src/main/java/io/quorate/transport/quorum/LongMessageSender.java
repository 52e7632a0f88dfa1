package io.quorate.transport.quorum;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import java.io.IOException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A long message on its way to a learner. A thread of its own makes it, since that takes long and the event loop has
/// other links to serve; it is never more than some pieces ahead of what the learner has read.
final class LongMessageSender implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(LongMessageSender.class);

    /// A piece may be as large as a znode. One that is larger than this goes alone.
    private static final int BYTES_IN_FLIGHT = 2 << 20;

    private final LongMessage message;
    private final Channel channel;
    private final Runnable sent;
    private final Consumer<String> failed;
    private final Semaphore room = new Semaphore(BYTES_IN_FLIGHT);
    private volatile boolean stopped;

    /// @param sent called on the event loop when the last piece has been given to the channel
    /// @param failed called on the event loop when the message cannot be made to its end, with the reason
    LongMessageSender(LongMessage message, Channel channel, Runnable sent, Consumer<String> failed) {
        this.message = message;
        this.channel = channel;
        this.sent = sent;
        this.failed = failed;
    }

    void start() {
        Thread.ofPlatform()
                .daemon()
                .name("history to " + channel.remoteAddress())
                .start(this);
    }

    /// The channel is gone; from any thread.
    void stop() {
        stopped = true;
        room.release(BYTES_IN_FLIGHT);
    }

    @Override
    public void run() {
        Runnable end = () -> failed.accept("it is defective");
        try {
            for (byte[] piece = message.next(); piece != null && !stopped; piece = message.next()) {
                send(piece);
            }
            end = sent;
        } catch (IOException e) {
            end = () -> failed.accept(String.valueOf(e.getMessage()));
        } catch (RejectedExecutionException ignored) {
            // The port was closed, and the channel with it.
            end = sent;
        } finally {
            close();
            tell(end);
        }
    }

    private void send(byte[] piece) {
        int bytes = Math.min(piece.length, BYTES_IN_FLIGHT);
        room.acquireUninterruptibly(bytes);
        channel.eventLoop().execute(() -> {
            var unused =
                    channel.writeAndFlush(Unpooled.wrappedBuffer(piece)).addListener(ignored -> room.release(bytes));
        });
    }

    private void close() {
        try {
            message.close();
        } catch (IOException e) {
            LOG.warn("Cannot close what was sent to {}", channel.remoteAddress(), e);
        }
    }

    private void tell(Runnable end) {
        try {
            channel.eventLoop().execute(end);
        } catch (RejectedExecutionException ignored) {
            // Nobody is left to be told.
        }
    }
}
