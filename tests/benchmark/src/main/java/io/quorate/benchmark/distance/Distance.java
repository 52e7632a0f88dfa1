package io.quorate.benchmark.distance;

import java.util.concurrent.TimeUnit;

/// How far two servers are from each other.
///
/// @param roundTripMillis as `ping` shows it
/// @param megabitsPerSecond that a connection carries in each direction; 0: no limit
public record Distance(int roundTripMillis, int megabitsPerSecond) {
    public static final Distance NONE = new Distance(0, 0);

    public long oneWayNanos() {
        return TimeUnit.MILLISECONDS.toNanos(roundTripMillis) / 2;
    }

    /// How long a connection needs to send so much.
    long sendingNanos(int bytes) {
        return megabitsPerSecond == 0 ? 0 : bytes * 8_000L / megabitsPerSecond;
    }

    @Override
    public String toString() {
        return "round trips of " + roundTripMillis + " ms"
                + (megabitsPerSecond == 0 ? "" : ", " + megabitsPerSecond + " Mbit/s");
    }
}
