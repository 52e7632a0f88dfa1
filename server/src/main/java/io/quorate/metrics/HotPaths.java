package io.quorate.metrics;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Finds the paths that are used most in the last one or two minutes. The more uses there are, the fewer are looked at,
/// by chance: all of some thousand a minute, one in a hundred of a million.
final class HotPaths {
    private static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);

    /// After so many that were looked at in a minute, half as many are.
    private static final int MANY = 4096;

    private final LongSupplier nanoClock;

    /// How many uses are passed over before the next look; belongs to the thread that adds.
    private int passedOver;

    /// Each that is looked at stands for so many, on the average.
    private int each = 1;

    private int looks;

    private Minute now;

    /// Null if nothing was used then.
    private @Nullable Minute before;

    private record Minute(HeavyHitters paths, long beganNanos) {
        Minute(long beganNanos) {
            this(new HeavyHitters(), beganNanos);
        }
    }

    HotPaths(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        now = new Minute(nanoClock.getAsLong());
    }

    /// From one thread at a time.
    void add(String path) {
        if (--passedOver < 0) {
            passedOver = look(path);
        }
    }

    /// Returns how many are to be passed over next.
    private synchronized int look(String path) {
        int stoodFor = each;
        turn(nanoClock.getAsLong());
        now.paths().add(LongPaths.shortened(path), stoodFor);
        if (++looks == MANY) {
            looks = 0;
            each *= 2;
        }
        return ThreadLocalRandom.current().nextInt(2 * each - 1);
    }

    private void turn(long nowNanos) {
        long age = nowNanos - now.beganNanos();
        if (age >= MINUTE_NANOS) {
            before = age < 2 * MINUTE_NANOS ? now : null;
            now = new Minute(nowNanos);
            looks = 0;
            each = Math.max(1, each / 4);
        }
    }

    /// How often each of them is used in a second.
    synchronized Map<String, Double> perSecond() {
        long nowNanos = nanoClock.getAsLong();
        turn(nowNanos);
        Map<String, Long> uses = new HashMap<>(now.paths().counts());
        long sinceNanos = now.beganNanos();
        if (before != null) {
            sinceNanos = before.beganNanos();
            before.paths().counts().forEach((path, count) -> uses.merge(path, count, Long::sum));
        }
        double seconds = Math.max(1, (double) (nowNanos - sinceNanos) / TimeUnit.SECONDS.toNanos(1));
        Map<String, Double> rates = new HashMap<>();
        uses.forEach((path, count) -> {
            if (count > 0) {
                rates.put(path, count / seconds);
            }
        });
        return rates;
    }
}
