package io.quorate.transport.clients;

import io.netty.channel.Channel;
import io.quorate.transport.clients.statistics.CloseReason;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Closes a connection whose client stays silent. Owned by the connection's event loop.
///
/// The end of a session closes its connection, but a session can go on at another server after its path to this one
/// has died without a reset. The old connection would count against the limits for as long as the session lives.
final class SilenceTimer {
    private final Channel channel;
    private final BiConsumer<CloseReason, String> close;
    private @Nullable Future<?> timer;
    private long timeoutNanos;
    private long heardAtNanos;

    SilenceTimer(Channel channel, BiConsumer<CloseReason, String> close) {
        this.channel = channel;
        this.close = close;
    }

    /// Ends with {@link #stop}, whatever else the client sends.
    void awaitFirstMessage(int millis) {
        schedule(
                TimeUnit.MILLISECONDS.toNanos(millis),
                () -> close.accept(
                        CloseReason.SILENCE,
                        "a complete handshake was expected within " + millis + " ms (nio.sessionlessCnxnTimeout)"));
    }

    void onSession(int timeoutMillis) {
        timeoutNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        onSignOfLife();
        if (timeoutNanos > 0) {
            check();
        }
    }

    void onSignOfLife() {
        heardAtNanos = System.nanoTime();
    }

    private void check() {
        long leftNanos = leftNanos();
        if (leftNanos > 0) {
            schedule(leftNanos, this::check);
        } else {
            // This server may have been paused, with input waiting. And a session that expires is the better reason.
            schedule(timeoutNanos / 2, this::closeIfSilent);
        }
    }

    private void closeIfSilent() {
        if (leftNanos() > 0) {
            check();
        } else {
            long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - heardAtNanos);
            close.accept(CloseReason.ABANDONED, "nothing has arrived for " + millis + " ms");
        }
    }

    private long leftNanos() {
        if (!channel.config().isAutoRead() && channel.isWritable()) {
            // A limit of this server holds the input back.
            onSignOfLife();
        }
        return heardAtNanos + timeoutNanos - System.nanoTime();
    }

    private void schedule(long delayNanos, Runnable task) {
        stop();
        timer = channel.eventLoop().schedule(task, delayNanos, TimeUnit.NANOSECONDS);
    }

    void stop() {
        if (timer != null) {
            timer.cancel(false);
            timer = null;
        }
    }
}
