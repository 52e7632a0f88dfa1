package io.quorate.shell.format;

import io.quorate.command.Sentences;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/// Formats times and ages.
public final class TimeText {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT);

    private TimeText() {}

    /// In the user's time zone.
    public static String of(long millis) {
        return TIME.format(Instant.ofEpochMilli(millis).atZone(ZoneId.systemDefault()));
    }

    /// With the seconds, also at the full minute.
    public static String of(LocalTime time) {
        return DateTimeFormatter.ISO_LOCAL_TIME.format(time.withNano(0));
    }

    /// The two largest units, such as `3d 4h`.
    public static String duration(long millis) {
        Duration time = Duration.ofMillis(millis);
        if (time.toDays() > 0) {
            return time.toDays() + "d " + time.toHoursPart() + "h";
        }
        if (time.toHours() > 0) {
            return time.toHours() + "h " + time.toMinutesPart() + "m";
        }
        return time.toMinutes() > 0 ? time.toMinutes() + "m " + time.toSecondsPart() + "s" : millis / 1000 + "s";
    }

    /// The largest unit only: `5 minutes ago`.
    public static String ago(long millis, long nowMillis) {
        Duration age = Duration.ofMillis(nowMillis - millis);
        if (age.toMillis() < -999) {
            // The clock of the server or of this machine is wrong.
            return "in the future";
        }
        if (age.toDays() > 0) {
            return count(age.toDays(), "day");
        }
        if (age.toHours() > 0) {
            return count(age.toHours(), "hour");
        }
        return age.toMinutes() > 0 ? count(age.toMinutes(), "minute") : count(Math.max(0, age.toSeconds()), "second");
    }

    private static String count(long number, String unit) {
        return Sentences.count(number, unit) + " ago";
    }
}
