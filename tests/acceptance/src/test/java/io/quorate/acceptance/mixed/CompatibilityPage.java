package io.quorate.acceptance.mixed;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Renders and parses `docs/compatibility.md`.
final class CompatibilityPage {
    static final String PASSED = "yes";
    static final String FAILED = "no";

    private static final String NOT_APPLICABLE = "–";

    private static final String INTRODUCTION = """
            # Compatibility with Apache ZooKeeper

            Quorate's servers work in one ensemble with Apache's, and each can start from the other's data directory. The table shows
            what was tested with three servers of Quorate and of Apache ZooKeeper 3.10.0, 3.9.7 and 3.8.6. Directories are exchanged
            with 3.10.0 unless a row names another release. For replacing the servers of a running ensemble, see
            [migrating](migrating.md).

            `yes`: it works through every server. `diff`, `trunc`, `snap`: how the server was synchronised; it then had the same data
            as the others. `–`: does not apply, or is not tested here. A test, `CompatibilityTest`, writes this page from what it sees.
            Every build repeats the most important cells with 3.10.0, `./check long` all of them, also with five servers.

            """;

    private static final Map<String, String> NOTES = Map.of(
            Synchronization.MUCH,
            "[from memory or the log](decisions/missed-txns.md)",
            Membership.TLS.title(),
            "with [certificates](security.md#tls-between-servers) in PEM, JKS and PKCS12 files",
            Membership.SASL.title(),
            "with [passwords](security.md#sasl-between-servers), DIGEST-MD5");

    private final Map<String, Map<Column, String>> rows = new LinkedHashMap<>();

    /// The rows appear in the order of `names`.
    CompatibilityPage(List<String> names) {
        names.forEach(name -> rows.put(name, new EnumMap<>(Column.class)));
    }

    synchronized void recordResult(String name, Column column, String what) {
        Map<Column, String> row = rows.get(name);
        if (row == null) {
            throw new IllegalArgumentException("there is no row for " + name);
        }
        row.put(column, what);
    }

    /// The results that differ from the written page.
    List<String> differences(String written) {
        Map<String, List<String>> lines = lines(written);
        return rows.entrySet().stream()
                .flatMap(row -> row.getValue().entrySet().stream()
                        .filter(cell ->
                                !cell(lines, row.getKey(), cell.getKey()).equals(cell.getValue()))
                        .map(cell -> "%s, %s: %s"
                                .formatted(row.getKey(), cell.getKey().title(), cell.getValue())))
                .toList();
    }

    private static Map<String, List<String>> lines(String written) {
        return written.lines()
                .filter(line -> line.startsWith("| "))
                .map(line -> List.of(line.split(" *\\| *", -1)))
                .collect(Collectors.toMap(cells -> cells.get(1), cells -> cells, (first, _) -> first));
    }

    private static String cell(Map<String, List<String>> lines, String name, Column column) {
        List<String> line = lines.get(name);
        return line == null
                ? NOT_APPLICABLE
                : line.get(2 + List.of(Column.values()).indexOf(column));
    }

    /// Renders the page. Cells that were not tested keep their written value.
    synchronized String text(String written) {
        Map<String, List<String>> lines = lines(written);
        String titles = Arrays.stream(Column.values()).map(Column::title).collect(Collectors.joining(" | "));
        String rule = " --- |".repeat(Column.values().length + 2);
        return INTRODUCTION
                + "| | " + titles + " | |\n"
                + "|" + rule + "\n"
                + rows.entrySet().stream()
                        .map(row -> "| %s | %s | %s |\n"
                                .formatted(row.getKey(), cells(row, lines), NOTES.getOrDefault(row.getKey(), "")))
                        .collect(Collectors.joining());
    }

    private static String cells(Map.Entry<String, Map<Column, String>> row, Map<String, List<String>> lines) {
        return Arrays.stream(Column.values())
                .map(column -> row.getValue().getOrDefault(column, cell(lines, row.getKey(), column)))
                .collect(Collectors.joining(" | "));
    }
}
