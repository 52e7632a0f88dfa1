package io.quorate.simulation.world;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// One direction of the network between two hosts. While it is cut, no message passes and neither host is
/// notified.
final class NetworkPath {
    private final Scheduler scheduler;
    private final RandomGenerator random;
    private final long latencyNanos;
    private final List<Runnable> waiting = new ArrayList<>();
    private final @Nullable BandwidthLimiter pipe;
    private final BooleanSupplier hasRareDelays;
    private boolean cut;

    /// The factor by which all delays are multiplied.
    private int slowness = 1;

    /// @param latencyNanos the average delay of a short message
    /// @param bytesPerSecond the bandwidth; 0 for no limit
    NetworkPath(
            Scheduler scheduler,
            RandomGenerator random,
            long latencyNanos,
            long bytesPerSecond,
            BooleanSupplier hasRareDelays) {
        this.hasRareDelays = hasRareDelays;
        this.scheduler = scheduler;
        this.random = random;
        this.latencyNanos = latencyNanos;
        pipe = bytesPerSecond == 0 ? null : new BandwidthLimiter(scheduler, this, bytesPerSecond);
    }

    /// The bandwidth limiter; null if there is no limit.
    @Nullable
    BandwidthLimiter pipe() {
        return pipe;
    }

    boolean isCut() {
        return cut;
    }

    void cut() {
        cut = true;
    }

    void heal() {
        slowness = 1;
        if (cut) {
            cut = false;
            List<Runnable> woken = List.copyOf(waiting);
            waiting.clear();
            woken.forEach(what -> scheduler.after(delayNanos(0), what));
        }
    }

    void slowDown(int times) {
        slowness = times;
    }

    /// Schedules a task for when the path is no longer cut.
    void onHeal(Runnable what) {
        waiting.add(what);
    }

    /// The delay of a message: 0.5 to 1.5 times the latency, occasionally much more, plus its bytes at 100
    /// MB/s.
    long delayNanos(long bytes) {
        long usual = latencyNanos / 2 + random.nextLong(latencyNanos);
        if (random.nextInt(500) == 0 && hasRareDelays.getAsBoolean()) {
            usual += random.nextLong(TimeUnit.MILLISECONDS.toNanos(400));
        }
        return (usual + 10 * bytes) * slowness;
    }
}
