package io.quorate.runtime.configuration;

import io.quorate.replica.FailoverSettings;

/// Reads how long clients are held without a leader, and how soon a silent leader is replaced.
final class FailoverSection {
    /// With less, an ordinary garbage collection or a busy CPU would start an election.
    private static final int MIN_LEADER_TIMEOUT_MILLIS = 100;

    private FailoverSection() {}

    static FailoverSettings read(ConfigValues values) throws InvalidConfigException {
        int holdMillis = values.number("maxClientHoldMillis");
        String key = "leaderTimeoutMillis";
        int timeoutMillis = values.number(key);
        if (timeoutMillis > 0 && timeoutMillis < MIN_LEADER_TIMEOUT_MILLIS) {
            throw InvalidConfigException.badValue(key, String.valueOf(timeoutMillis));
        }
        return new FailoverSettings(holdMillis, timeoutMillis);
    }
}
