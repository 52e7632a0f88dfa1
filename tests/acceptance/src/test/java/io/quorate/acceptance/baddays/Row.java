package io.quorate.acceptance.baddays;

import static java.util.stream.Collectors.joining;

import io.quorate.acceptance.harness.Flavor;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The results of one schedule, for one system or for both.
record Row(Schedule schedule, Map<Flavor, Result> results) {
    /// The columns in which Quorate is worse. Empty unless both systems have run.
    List<Column> worse() {
        Result quorate = results.get(Flavor.QUORATE);
        Result zooKeeper = results.get(Flavor.APACHE);
        if (quorate == null || zooKeeper == null) {
            return List.of();
        }
        return schedule.columns().stream()
                .filter(column -> column.isWorse(quorate, zooKeeper, schedule))
                .toList();
    }

    /// A line of a Markdown table. Figures in which Quorate is worse are bold.
    String line() {
        return line(schedule.description(), schedule.columns().stream().map(this::cell));
    }

    private String cell(Column column) {
        String figures = Stream.of(Flavor.QUORATE, Flavor.APACHE)
                .map(results::get)
                .map(result -> result == null ? "-" : column.format(result))
                .collect(joining(" / "));
        return worse().contains(column) ? "**" + figures + "**" : figures;
    }

    static String table(Collection<Row> rows) {
        List<Column> columns = rows.iterator().next().schedule.columns();
        return "Each cell is Quorate / ZooKeeper.\n\n"
                + line("faults", columns.stream().map(column -> column.title))
                + line("---", columns.stream().map(_ -> "---"))
                + rows.stream().map(Row::line).collect(joining())
                + "\nIn bold cells, Quorate is worse by more than the tolerance; see docs/bad-days.md.\n";
    }

    static String line(String first, Stream<String> cells) {
        return cells.collect(joining(" | ", "| " + first + " | ", " |\n"));
    }
}
