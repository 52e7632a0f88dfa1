package io.quorate.benchmark;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A table whose rows each have a label and show one `R`. Empty columns are omitted.
final class Table<R> {
    private record Line<R>(String label, R row) {}

    private record Column<R>(String head, String rule, Function<R, String> cell) {}

    private final String corner;
    private final List<Column<R>> columns = new ArrayList<>();
    private final List<Line<R>> lines = new ArrayList<>();

    /// @param corner the head of the labels
    Table(String corner) {
        this.corner = corner;
    }

    void column(String head, Function<R, String> cell) {
        columns.add(new Column<>(head, "---", cell));
    }

    /// Adds a column that is aligned to the right.
    void number(String head, Function<R, String> cell) {
        columns.add(new Column<>(head, "---:", cell));
    }

    void add(String label, R row) {
        lines.add(new Line<>(label, row));
    }

    List<R> rows() {
        return lines.stream().map(Line::row).toList();
    }

    /// Empty without rows.
    String markdown() {
        if (lines.isEmpty()) {
            return "";
        }
        var text = new StringBuilder(markdown(corner, Column::head)).append(markdown("---", Column::rule));
        lines.forEach(line -> text.append(markdown(line.label, column -> column.cell.apply(line.row))));
        return text.toString();
    }

    private String markdown(String label, Function<Column<R>, String> cell) {
        return Stream.concat(Stream.of(label), used().map(cell)).collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    String fixedWidth() {
        var text = new StringBuilder(fixedWidth(corner, Column::head));
        lines.forEach(line -> text.append(fixedWidth(line.label, column -> column.cell.apply(line.row))));
        return text.toString();
    }

    private String fixedWidth(String label, Function<Column<R>, String> cell) {
        int labelWidth = lines.stream().mapToInt(each -> each.label.length()).reduce(34, Math::max);
        var line = new StringBuilder(String.format("%-" + labelWidth + "s", label));
        used().forEach(column -> {
            int width = cells(column).mapToInt(String::length).reduce(column.head.length(), Math::max);
            line.append(String.format("  %" + width + "s", cell.apply(column)));
        });
        return line.toString().stripTrailing() + "\n";
    }

    private Stream<Column<R>> used() {
        return columns.stream().filter(column -> !cells(column).allMatch(String::isEmpty));
    }

    private Stream<String> cells(Column<R> column) {
        return rows().stream().map(column.cell);
    }
}
