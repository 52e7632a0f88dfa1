package io.quorate.simulation.world;

import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;

/// Limits the bandwidth of a network path. Channels share it round-robin in short turns, so a long transfer
/// slows other channels but does not block them.
final class BandwidthLimiter {
    private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Scheduler scheduler;
    private final NetworkPath path;
    private final long bytesPerSecond;
    private final ArrayDeque<Channel> turns = new ArrayDeque<>();
    private boolean busy;

    BandwidthLimiter(Scheduler scheduler, NetworkPath path, long bytesPerSecond) {
        this.scheduler = scheduler;
        this.path = path;
        this.bytesPerSecond = bytesPerSecond;
    }

    /// Called when a channel's queue becomes non-empty.
    void schedule(Channel channel) {
        turns.add(channel);
        next();
    }

    private void next() {
        if (busy || turns.isEmpty()) {
            return;
        }
        busy = true;
        if (path.isCut()) {
            path.onHeal(this::free);
            return;
        }
        Channel channel = turns.remove();
        long bytes = channel.transmit(Math.max(1, bytesPerSecond * TURN_NANOS / SECOND_NANOS));
        if (bytes == Channel.NOT_READING) {
            // Let other channels send meanwhile.
            scheduler.after(TURN_NANOS, () -> schedule(channel));
            free();
            return;
        }
        scheduler.after(bytes * SECOND_NANOS / bytesPerSecond, () -> {
            channel.endTransmission();
            if (channel.hasMore()) {
                turns.add(channel);
            }
            free();
        });
    }

    private void free() {
        busy = false;
        next();
    }
}
