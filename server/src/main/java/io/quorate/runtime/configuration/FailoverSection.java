package io.quorate.runtime.configuration;

import io.quorate.replica.FailoverSettings;

/// Reads how long clients are held without a leader, and how soon a silent leader is replaced.
final class FailoverSection {
    /// With less, an ordinary garbage collection or a busy CPU would start an election.
    private static final int MIN_LEADER_TIMEOUT_MILLIS = 100;

    private static final int MIN_DEFAULT_HOLD_MILLIS = 5000;

    private FailoverSection() {}

    static FailoverSettings read(ConfigValues values, ServerConfig.Timing timing, boolean isEnsemble)
            throws InvalidConfigException {
        // ZooKeeper keeps its clients for as long as it waits for a silent leader.
        long defaultMillis = isEnsemble
                ? Math.max(MIN_DEFAULT_HOLD_MILLIS, (long) timing.syncLimitTicks() * timing.tickMillis())
                : FailoverSettings.DEFAULT.maxHoldMillis();
        int holdMillis = Math.clamp(values.longNumber("maxClientHoldMillis", defaultMillis), 0, Integer.MAX_VALUE);
        String key = "leaderTimeoutMillis";
        int timeoutMillis = values.number(key);
        if (timeoutMillis > 0 && timeoutMillis < MIN_LEADER_TIMEOUT_MILLIS) {
            throw InvalidConfigException.badValue(key, String.valueOf(timeoutMillis));
        }
        return new FailoverSettings(holdMillis, timeoutMillis);
    }
}
