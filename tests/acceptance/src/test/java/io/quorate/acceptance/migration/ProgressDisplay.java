package io.quorate.acceptance.migration;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.harness.Mode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Shows the progress of a migration on a terminal, if one is named with `-Dmigration.board=/dev/tty`.
final class ProgressDisplay {
    private static final String TERMINAL = System.getProperty("migration.board", "");
    private static final String START = "\u001b[H\u001b[2J";
    private static final String GREEN = "\u001b[32m";
    private static final String YELLOW = "\u001b[33m";
    private static final String BOLD = "\u001b[1m";
    private static final String PLAIN = "\u001b[0m";

    private final Ensemble ensemble;
    private final Map<Integer, Flavor> flavors = new HashMap<>();
    private final Map<String, Map<String, Duration>> stalls = new LinkedHashMap<>();

    ProgressDisplay(Ensemble ensemble) {
        this.ensemble = ensemble;
        ensemble.members().forEach(member -> flavors.put(member.id(), member.flavor()));
    }

    void replaced(Member member, Flavor flavor) {
        flavors.put(member.id(), flavor);
    }

    void ended(String phase, Map<String, Duration> longest) {
        stalls.put(phase, longest);
    }

    /// @param now the current step
    void show(String now) {
        if (TERMINAL.isEmpty()) {
            return;
        }
        var lines = new ArrayList<>(List.of(BOLD + "Three servers change hands while their clients work" + PLAIN, ""));
        ensemble.members().forEach(member -> lines.add(line(member)));
        lines.addAll(List.of("", now, ""));
        lines.addAll(table());
        try {
            Files.writeString(Path.of(TERMINAL), START + String.join("\n", lines) + "\n", StandardOpenOption.WRITE);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot draw on " + TERMINAL, e);
        }
    }

    private String line(Member member) {
        Flavor flavor = flavors.getOrDefault(member.id(), member.flavor());
        String name = (flavor == Flavor.QUORATE ? GREEN : "") + "%-16s".formatted(flavor.title()) + PLAIN;
        Optional<Mode> mode = member.mode();
        String state =
                mode.map(is -> is.name().toLowerCase(java.util.Locale.ROOT)).orElse(YELLOW + "is away" + PLAIN);
        return "  server %d   %s%s".formatted(member.id(), name, state);
    }

    /// The longest stalls, with one row per application.
    List<String> table() {
        if (stalls.isEmpty()) {
            return List.of();
        }
        var lines = new ArrayList<String>();
        lines.add("  %-24s".formatted("longest wait, in ms")
                + stalls.keySet().stream().map("%18s"::formatted).collect(Collectors.joining()));
        for (String client : stalls.values().iterator().next().keySet()) {
            lines.add("  %-24s".formatted(client)
                    + stalls.values().stream()
                            .map(phase -> "%18d"
                                    .formatted(phase.getOrDefault(client, Duration.ZERO)
                                            .toMillis()))
                            .collect(Collectors.joining()));
        }
        return lines;
    }
}
