package io.quorate.admin;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/// Formats numbers and times as ZooKeeper does.
public final class Numbers {
    private static final double FOUR_DECIMALS = 10_000;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("EEE MMM dd HH:mm:ss zzz yyyy", Locale.US);

    private Numbers() {}

    /// Rounded half up to four decimals, at least one of which is printed: `0.0`, `2.3333`.
    public static String average(double value) {
        return Double.toString(rounded(value));
    }

    /// Without `BigDecimal`, whose initialization would delay the first reply to `srvr`.
    public static double rounded(double value) {
        return Math.floor(value * FOUR_DECIMALS + 0.5) / FOUR_DECIMALS;
    }

    /// Formats Unix time in the local time zone: `Sun Nov 22 15:42:55 UTC 2026`.
    public static String time(long millis) {
        return TIME.format(Instant.ofEpochMilli(millis).atZone(ZoneId.systemDefault()));
    }

    public static String hex(long value) {
        return "0x" + Long.toHexString(value);
    }
}
