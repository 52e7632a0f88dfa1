package io.quorate.command;

import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The value of an option such as `--for 10m`.

public final class TimeSpan {
    private static final Pattern TIME = Pattern.compile("([1-9]\\d{0,8})([smhd]?)");
    private static final Map<String, Integer> UNIT_SECONDS = Map.of("m", 60, "h", 3600, "d", 86_400);

    private TimeSpan() {}

    /// A number without a unit means seconds.
    public static Duration parse(String option, String text) {
        Matcher parts = TIME.matcher(text);
        if (!parts.matches()) {
            throw new CommandException(
                    option + " is '" + text + "'; expected a time such as 30s, 10m, 2h or 1d.", Subcommand.INVALID);
        }
        return Duration.ofSeconds(Long.parseLong(parts.group(1)) * UNIT_SECONDS.getOrDefault(parts.group(2), 1));
    }
}
