package io.quorate.runtime.configuration;

import io.quorate.runtime.configuration.ServerConfig.Timing;
import java.time.Duration;

/// Warns about values that were probably meant in another unit. Session timeouts are in milliseconds,
/// `initLimit` and `syncLimit` in ticks, and the purge interval in hours.
record UnitCheck(ConfigValues values) {
    private static final int MIN_PLAUSIBLE_TICK_MILLIS = 50;
    private static final int MIN_PLAUSIBLE_SESSION_MILLIS = 100;
    private static final Duration MAX_PLAUSIBLE_LIMIT = Duration.ofHours(1);
    private static final Duration MAX_PLAUSIBLE_PURGE_INTERVAL = Duration.ofDays(366);

    void check(Timing timing) {
        int tick = timing.tickMillis();
        if (tick < MIN_PLAUSIBLE_TICK_MILLIS) {
            values.warn("tickTime=" + tick + " is in milliseconds, too short for any client: if you meant seconds,"
                    + " write " + tick * 1000 + ".");
        }
        checkSessionTimeout(
                "minSessionTimeout",
                timing.minSessionTimeoutMillis(),
                tick,
                "clients may ask for sessions that expire at once");
        checkSessionTimeout(
                "maxSessionTimeout", timing.maxSessionTimeoutMillis(), tick, "every session expires at once");
        checkLimit("initLimit", timing.initLimitTicks(), tick);
        checkLimit("syncLimit", timing.syncLimitTicks(), tick);
    }

    private void checkSessionTimeout(String key, int millis, int tick, String consequence) {
        String text = values.value(key);
        // Operators write 0 for no limit and negative numbers for the default: neither is a unit mistake.
        if (text != null && !text.startsWith("-") && !text.equals("0") && millis < MIN_PLAUSIBLE_SESSION_MILLIS) {
            values.warn(key + "=" + text + " is in milliseconds, so " + consequence + ": if you meant ticks, write "
                    + (long) millis * tick + ".");
        }
    }

    private void checkLimit(String key, int ticks, int tick) {
        Duration limit = Duration.ofMillis((long) ticks * tick);
        if (limit.compareTo(MAX_PLAUSIBLE_LIMIT) > 0) {
            values.warn(key + "=" + ticks + " is in ticks, so a hung server goes unnoticed for " + limit.toHours()
                    + " h: if you meant milliseconds, write " + Math.max(1, ticks / tick) + ".");
        }
    }

    void check(String purgeKey, Duration purgeInterval) {
        if (purgeInterval.compareTo(MAX_PLAUSIBLE_PURGE_INTERVAL) > 0) {
            values.warn(purgeKey + "=" + values.value(purgeKey) + " is in hours, which is "
                    + purgeInterval.toDays() / 365 + " years: for seconds or milliseconds, append s or ms.");
        }
    }
}
