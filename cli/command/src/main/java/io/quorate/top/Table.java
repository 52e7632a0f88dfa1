package io.quorate.top;

import java.util.List;
import java.util.stream.IntStream;

/// What a view shows, before it is sorted, filtered and cut to the terminal.
///
/// @param note what is missing and why; may be empty
record Table(List<Column> columns, List<Row> rows, String note) {
    /// @param rank columns with a higher rank are dropped first on a narrow terminal; rank 0 is never dropped
    /// @param flexible whether the text may be truncated
    record Column(String title, boolean number, int rank, boolean flexible) {
        static Column text(String title, int rank) {
            return new Column(title, false, rank, false);
        }

        static Column number(String title, int rank) {
            return new Column(title, true, rank, false);
        }

        /// Long text that is cut if there is no room: a path or an address.
        static Column flexible(String title) {
            return new Column(title, false, 0, true);
        }
    }

    /// @param key the same in the next sample, so that a selected row stays selected
    /// @param cells if there are fewer than columns, the last one takes the rest of the line
    record Row(String key, List<Cell> cells) {
        Cell cell(int column) {
            return column < cells.size() ? cells.get(column) : Cell.UNKNOWN;
        }
    }

    /// Without the columns that have no value in any row.
    Table withoutEmptyColumns() {
        List<Integer> kept = IntStream.range(0, columns.size())
                .filter(column -> rows.isEmpty()
                        || rows.stream().anyMatch(row -> row.cell(column).isKnown()))
                .boxed()
                .toList();
        return new Table(
                kept.stream().map(columns::get).toList(),
                rows.stream()
                        .map(row ->
                                new Row(row.key(), kept.stream().map(row::cell).toList()))
                        .toList(),
                note);
    }
}
