package io.quorate.runtime.configuration;

import io.quorate.replica.FailoverSettings;

/// Reads how long clients are held without a leader, and how soon a silent leader is replaced.
final class FailoverSection {
    /// With less, an ordinary garbage collection or a busy CPU would start an election.
    private static final int MIN_LEADER_TIMEOUT_MILLIS = 100;

    private FailoverSection() {}

    static FailoverSettings read(ConfigValues values) throws InvalidConfigException {
        FailoverSettings defaults = FailoverSettings.DEFAULT;
        int holdMillis = values.strictProperty(
                "maxClientHoldMillis",
                defaults.maxHoldMillis(),
                "milliseconds, such as " + defaults.maxHoldMillis() + ", or 0 to disconnect clients at each election");
        String key = "leaderTimeoutMillis";
        String expected = "at least " + MIN_LEADER_TIMEOUT_MILLIS + " milliseconds, such as "
                + defaults.leaderTimeoutMillis() + ", or 0 to use only syncLimit";
        int timeoutMillis = values.strictProperty(key, defaults.leaderTimeoutMillis(), expected);
        if (timeoutMillis > 0 && timeoutMillis < MIN_LEADER_TIMEOUT_MILLIS) {
            throw InvalidConfigException.badValue(key, String.valueOf(timeoutMillis), expected);
        }
        return new FailoverSettings(holdMillis, timeoutMillis);
    }
}
