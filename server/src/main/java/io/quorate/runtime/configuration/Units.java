package io.quorate.runtime.configuration;

import io.quorate.runtime.configuration.ServerConfig.Timing;
import java.time.Duration;

/// Warns about values that were probably meant in another unit. Session timeouts are in milliseconds,
/// `initLimit` and `syncLimit` in ticks, and the purge interval in hours.
final class Units {
    private static final int LEAST_SENSIBLE_TICK_MILLIS = 50;
    private static final int LEAST_SENSIBLE_SESSION_MILLIS = 100;
    private static final Duration LONGEST_SENSIBLE_LIMIT = Duration.ofHours(1);
    private static final Duration LONGEST_SENSIBLE_PURGE_INTERVAL = Duration.ofDays(366);

    private final Values values;

    Units(Values values) {
        this.values = values;
    }

    void remark(Timing timing) {
        int tick = timing.tickMillis();
        if (tick < LEAST_SENSIBLE_TICK_MILLIS) {
            values.warn("tickTime=" + tick + " is in milliseconds, too short for any client: if you meant seconds,"
                    + " write " + tick * 1000 + ".");
        }
        session(
                "minSessionTimeout",
                timing.minSessionTimeoutMillis(),
                tick,
                "clients may ask for sessions that expire at once");
        session("maxSessionTimeout", timing.maxSessionTimeoutMillis(), tick, "every session expires at once");
        limit("initLimit", timing.initLimitTicks(), tick);
        limit("syncLimit", timing.syncLimitTicks(), tick);
    }

    private void session(String key, int millis, int tick, String what) {
        String text = values.text(key);
        // Operators write 0 for no limit and negative numbers for the default: neither is a unit mistake.
        if (text != null && !text.startsWith("-") && !text.equals("0") && millis < LEAST_SENSIBLE_SESSION_MILLIS) {
            values.warn(key + "=" + text + " is in milliseconds, so " + what + ": if you meant ticks, write "
                    + (long) millis * tick + ".");
        }
    }

    private void limit(String key, int ticks, int tick) {
        Duration limit = Duration.ofMillis((long) ticks * tick);
        if (limit.compareTo(LONGEST_SENSIBLE_LIMIT) > 0) {
            values.warn(key + "=" + ticks + " is in ticks, so a hung server goes unnoticed for " + limit.toHours()
                    + " h: if you meant milliseconds, write " + Math.max(1, ticks / tick) + ".");
        }
    }

    void remark(String purgeKey, Duration purgeInterval) {
        if (purgeInterval.compareTo(LONGEST_SENSIBLE_PURGE_INTERVAL) > 0) {
            values.warn(purgeKey + "=" + values.text(purgeKey) + " is in hours, which is "
                    + purgeInterval.toDays() / 365 + " years: for seconds or milliseconds, append s or ms.");
        }
    }
}
