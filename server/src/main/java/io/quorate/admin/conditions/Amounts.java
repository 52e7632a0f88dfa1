package io.quorate.admin.conditions;

import io.quorate.model.Sentence;
import java.time.Duration;
import java.util.Collection;
import java.util.Locale;
import java.util.stream.Collectors;

/// Values as the sentences of conditions show them.
final class Amounts {
    private static final double KIB = 1 << 10;
    private static final double MIB = 1 << 20;
    private static final double GIB = 1 << 30;

    private Amounts() {}

    static String bytes(long bytes) {
        if (bytes < MIB) {
            return String.format(Locale.ROOT, "%.0f KiB", bytes / KIB);
        }
        return bytes < GIB
                ? String.format(Locale.ROOT, "%.1f MiB", bytes / MIB)
                : String.format(Locale.ROOT, "%.1f GiB", bytes / GIB);
    }

    static String count(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }

    /// Rounded down, so that 100 % is never too much.
    static String percent(long part, long whole) {
        return (whole <= 0 ? 0 : (long) (100.0 * part / whole)) + " %";
    }

    /// Rounded down, in a unit of which there are at least two.
    static Sentence time(Duration time) {
        if (time.toDays() >= 2) {
            return Sentence.of("%s days", time.toDays());
        }
        if (time.toHours() >= 2) {
            return Sentence.of("%s hours", time.toHours());
        }
        return time.toMinutes() >= 2 ? Sentence.of("%s minutes", time.toMinutes()) : Sentence.of("a moment");
    }

    static String list(Collection<?> items) {
        return items.stream().map(Object::toString).collect(Collectors.joining(", "));
    }

    static Sentence clients(int count) {
        return count == 1 ? Sentence.of("one client") : Sentence.of("%s clients", count);
    }
}
