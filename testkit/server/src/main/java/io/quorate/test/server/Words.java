package io.quorate.test.server;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the arguments of options and commands. Each method throws `IllegalArgumentException` with what it expected.
final class Words {
    private static final Pattern TIME = Pattern.compile("(-?\\d+)(ns|ms|s|m|h|d)");

    private Words() {}

    /// Clients print session ids with a sign, without one, or in hexadecimal.
    static long number(String word) {
        try {
            if (word.startsWith("0x")) {
                return Long.parseUnsignedLong(word.substring(2), 16);
            }
            return word.startsWith("-") ? Long.parseLong(word) : Long.parseUnsignedLong(word);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("'" + word + "'; expected a whole number", e);
        }
    }

    static int server(String word) {
        return Math.clamp(number(word), Integer.MIN_VALUE, Integer.MAX_VALUE);
    }

    static double probability(String word) {
        try {
            double probability = Double.parseDouble(word);
            if (probability >= 0 && probability <= 1) {
                return probability;
            }
        } catch (NumberFormatException e) {
            // Falls through to the one sentence about it.
        }
        throw new IllegalArgumentException("a probability of " + word + "; expected 0 to 1");
    }

    static Duration time(String word) {
        Matcher parts = TIME.matcher(word.equals("0") ? "0s" : word);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "the time '" + word + "'; expected a number and a unit: 200ms, 30s, 5m, 2h, 1d");
        }
        TimeUnit unit = switch (parts.group(2)) {
            case "ns" -> TimeUnit.NANOSECONDS;
            case "ms" -> TimeUnit.MILLISECONDS;
            case "s" -> TimeUnit.SECONDS;
            case "m" -> TimeUnit.MINUTES;
            case "h" -> TimeUnit.HOURS;
            default -> TimeUnit.DAYS;
        };
        Duration time = Duration.ofNanos(unit.toNanos(number(parts.group(1))));
        // Servers live through every tick of it.
        if (time.isNegative() || time.toDays() > 366) {
            throw new IllegalArgumentException("a time of " + word + "; expected 0 to a year");
        }
        return time;
    }
}
