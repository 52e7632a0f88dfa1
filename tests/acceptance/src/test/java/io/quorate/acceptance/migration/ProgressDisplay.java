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
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// Shows the progress of a migration on a terminal, if one is named with `-Dmigration.board=/dev/tty`.
final class ProgressDisplay {
    private static final String TERMINAL = System.getProperty("migration.board", "");
    static final boolean IS_SHOWN = !TERMINAL.isEmpty();
    private static final String START = "\u001b[H\u001b[2J";
    private static final String GREEN = "\u001b[32m";
    private static final String YELLOW = "\u001b[33m";
    private static final String BOLD = "\u001b[1m";
    private static final String PLAIN = "\u001b[0m";

    private final Ensemble ensemble;
    private final Map<Integer, Flavor> flavors = new HashMap<>();

    /// The cells of the table so far, by the title of their row.
    private final Map<String, String> rows = new LinkedHashMap<>();

    ProgressDisplay(Ensemble ensemble) {
        this.ensemble = ensemble;
    }

    void replaced(Member member, Flavor flavor) {
        flavors.put(member.id(), flavor);
    }

    void ended(String phase, Map<String, Duration> longest) {
        rows.merge("longest wait, in ms", "%18s".formatted(phase), String::concat);
        longest.forEach((client, wait) -> rows.merge(client, "%18d".formatted(wait.toMillis()), String::concat));
    }

    /// @param now the current step
    void show(String now) {
        if (!IS_SHOWN) {
            return;
        }
        var lines = new ArrayList<>(List.of(BOLD + "Three servers are replaced while their clients work" + PLAIN, ""));
        ensemble.members().forEach(member -> lines.add(line(member)));
        lines.addAll(List.of("", now, ""));
        rows.forEach((title, cells) -> lines.add("  %-24s%s".formatted(title, cells)));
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
        String state = mode.map(is -> is.name().toLowerCase(Locale.ROOT)).orElse(YELLOW + "not serving" + PLAIN);
        return "  server %d   %s%s".formatted(member.id(), name, state);
    }
}
