package io.quorate.benchmark;

import io.quorate.benchmark.ensemble.ServerUnderTest;
import io.quorate.benchmark.workload.Goal;
import io.quorate.benchmark.workload.Quantity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A Markdown table with one figure per row: each server's median, the first server's ratio to each other one, and the
/// goal. Empty columns are omitted.
final class Table {
    /// How far Quorate may stay behind the floor, if the floor misses a goal too.
    private static final double NEAR_FLOOR = 0.25;

    private record Line(String text, Summary.Row row) {}

    private record Column(String head, String rule, Function<Summary.Row, String> cell) {}

    private final List<Column> columns = new ArrayList<>();
    private final List<Line> lines = new ArrayList<>();

    /// @param earlier a run whose ratios are shown as well
    Table(List<String> candidates, @Nullable RunResult earlier) {
        List<String> floorLast = candidates.stream()
                .sorted(Comparator.comparing(ServerUnderTest.Floor.NAME::equals))
                .toList();
        for (String server : floorLast) {
            columns.add(new Column(Summary.displayName(server), "---:", row -> row.medianText(server)));
        }
        for (String other : floorLast.subList(1, floorLast.size())) {
            columns.add(new Column("to " + Summary.displayName(other), "---", row -> row.ratioText(other)));
            if (earlier != null) {
                columns.add(new Column("earlier", "---", row -> earlier.ratio(row, other)));
            }
        }
        columns.add(new Column("goal", "---", Table::goal));
    }

    void add(String text, Summary.Row row) {
        lines.add(new Line(text, row));
    }

    boolean isEmpty() {
        return lines.isEmpty();
    }

    /// @param corner the head of the first column
    String text(String corner) {
        List<Column> used = columns.stream()
                .filter(column -> lines.stream()
                        .anyMatch(line -> !column.cell().apply(line.row()).isEmpty()))
                .toList();
        var text = new StringBuilder(row(corner, used, Column::head)).append(row("---", used, Column::rule));
        lines.forEach(line ->
                text.append(row(line.text(), used, column -> column.cell().apply(line.row()))));
        return text.toString();
    }

    private static String row(String first, List<Column> columns, Function<Column, String> cell) {
        return Stream.concat(Stream.of(first), columns.stream().map(cell))
                .collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    private static String goal(Summary.Row row) {
        Goal goal = row.goal();
        if (goal == null || row.meetsGoal().isEmpty()) {
            return "";
        }
        return switch (goal.baseline()) {
            case ABSOLUTE -> "limit " + row.goalText();
            case FLOOR -> row.goalText();
            case APACHE -> row.goalText() + (row.meetsGoal().get() ? "" : beyondFloor(row, goal.value()));
        };
    }

    /// Empty unless the floor misses this goal too. It is a limit only for throughput and CPU time per operation.
    private static String beyondFloor(Summary.Row row, double goal) {
        Summary.Cell floor = row.cells().get(ServerUnderTest.Floor.NAME);
        Summary.Cell apache = row.cells().get(ServerUnderTest.Apache.NAME);
        boolean more = row.quantity() == Quantity.OPERATIONS;
        if (floor == null || apache == null || !(more || row.quantity() == Quantity.SERVER_CPU)) {
            return "";
        }
        double reached = floor.value().median() / apache.value().median();
        if (more ? reached >= goal : reached <= goal) {
            return "";
        }
        double behind = more ? 1 - floor.ratio().median() : floor.ratio().median() - 1;
        return "; beyond the floor (" + Summary.number(reached) + "), " + (behind <= NEAR_FLOOR ? "" : "not ")
                + "within a quarter of it";
    }
}
