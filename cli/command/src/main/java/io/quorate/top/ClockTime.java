package io.quorate.top;

import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/// A time of day with its seconds, also at the full minute.
final class ClockTime {
    private static final DateTimeFormatter FORMAT = DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);

    private ClockTime() {}

    static String text(LocalTime time) {
        return FORMAT.format(time);
    }
}
