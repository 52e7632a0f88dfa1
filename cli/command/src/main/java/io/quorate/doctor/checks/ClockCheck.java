package io.quorate.doctor.checks;

import io.quorate.doctor.findings.Findings;
import io.quorate.installation.ApacheAdminServer;
import io.quorate.installation.ConfiguredServer;
import io.quorate.probe.RunningServer;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Compares the clocks of servers, if they have an HTTP admin port: its replies contain the time. Sessions use
/// other clocks, but the times of znodes and TTLs use these.
public final class ClockCheck {
    private static final Duration MUCH = Duration.ofSeconds(3);

    private ClockCheck() {}

    public static void check(List<RunningServer> servers, List<ConfiguredServer> configurations, Findings findings) {
        Map<String, Duration> ahead = new TreeMap<>();
        for (RunningServer server : servers) {
            if (server.answersAtAll()) {
                date(ApacheAdminServer.get(server, configurations, "ruok"))
                        .ifPresent(there -> ahead.put(server.name(), Duration.between(Instant.now(), there)));
            }
        }
        evaluate(ahead, findings);
    }

    /// @param ahead by server name: the difference between its clock and that of this machine
    public static void evaluate(Map<String, Duration> ahead, Findings findings) {
        ahead.forEach((name, drift) -> {
            if (drift.abs().compareTo(MUCH) > 0) {
                findings.warning(
                        name,
                        "Its clock is " + drift.abs().toSeconds() + " s " + (drift.isNegative() ? "behind" : "ahead of")
                                + " that of this machine.",
                        "Let all machines follow a time server (chrony, ntpd).");
            }
        });
    }

    private static Optional<Instant> date(String page) {
        try {
            return page.lines()
                    .takeWhile(line -> !line.isEmpty())
                    .filter(line -> line.toLowerCase(Locale.ROOT).startsWith("date:"))
                    .map(line -> ZonedDateTime.parse(line.substring(5).strip(), DateTimeFormatter.RFC_1123_DATE_TIME)
                            .toInstant())
                    .findFirst();
        } catch (DateTimeException ignored) {
            // This is not the admin port of a server.
            return Optional.empty();
        }
    }
}
