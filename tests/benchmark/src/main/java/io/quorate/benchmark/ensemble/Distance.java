package io.quorate.benchmark.ensemble;

import java.time.Duration;

/// The network between two servers.
///
/// @param megabitsPerSecond the bandwidth of each direction of a connection; 0 for no limit
public record Distance(int roundTripMillis, int megabitsPerSecond) {
    public static final Distance NONE = new Distance(0, 0);

    Duration oneWay() {
        return Duration.ofMillis(roundTripMillis).dividedBy(2);
    }

    long bytesPerSecond() {
        return megabitsPerSecond * 125_000L;
    }

    @Override
    public String toString() {
        return "round trips of " + roundTripMillis + " ms"
                + (megabitsPerSecond == 0 ? "" : ", " + megabitsPerSecond + " Mbit/s");
    }
}
