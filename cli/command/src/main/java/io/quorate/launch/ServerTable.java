package io.quorate.launch;

import io.quorate.model.Zxid;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The status of servers as a text table that fits a width.
record ServerTable(int width, boolean colours) {
    /// Columns that are omitted on a narrow terminal, in this order.
    private static final List<Integer> OPTIONAL_COLUMNS = List.of(8, 5, 3, 4);

    private static final List<String> TITLES =
            List.of("server", "address", "state", "epoch", "last zxid", "connections", "id", "host", "");
    private static final int STATE_COLUMN = 2;
    private static final int EPOCH_COLUMN = 3;
    private static final String GAP = "  ";

    /// One line of the table.
    ///
    /// @param name the id of a server of `up`, or else empty
    /// @param id and `host` come last, as scripts read the columns of `status` by position
    record Row(String name, String address, ServerStatus status, String id, String host) {
        Row(String name, String address, ServerStatus status) {
            this(name, address, status, "", "");
        }

        private List<String> cells() {
            return List.of(
                    name,
                    address,
                    status.state().name().replace('_', ' '),
                    cell(status.epoch()),
                    status.zxid().map(Zxid::toString).orElse("-"),
                    cell(status.connections()),
                    id,
                    host,
                    status.remark());
        }

        private static String cell(OptionalLong number) {
            return number.isPresent() ? Long.toString(number.getAsLong()) : "-";
        }
    }

    List<String> lines(List<Row> rows) {
        int[] widths = widths(rows);
        var lines = new ArrayList<>(List.of(line(TITLES, widths, null)));
        rows.forEach(row -> lines.add(line(row.cells(), widths, row.status().state())));
        return lines;
    }

    /// Each with the gap after it; 0 for a column that is omitted.
    private int[] widths(List<Row> rows) {
        int[] widths = IntStream.range(0, TITLES.size())
                .map(column -> columnWidth(column, rows))
                .toArray();
        if (rows.stream().allMatch(row -> row.name().isEmpty())) {
            // The epoch is read from local files, so it is not known of other servers.
            widths[EPOCH_COLUMN] = 0;
        }
        for (int candidate : OPTIONAL_COLUMNS) {
            // The last column is cut rather than omitted as long as a word of it fits.
            int cut = Math.max(0, widths[widths.length - 1] - GAP.length() - 12);
            if (IntStream.of(widths).sum() - cut - GAP.length() > width) {
                widths[candidate] = 0;
            }
        }
        return widths;
    }

    private static int columnWidth(int column, List<Row> rows) {
        int longest =
                rows.stream().mapToInt(row -> row.cells().get(column).length()).reduce(0, Math::max);
        return longest == 0 ? 0 : Math.max(longest, TITLES.get(column).length()) + GAP.length();
    }

    private String line(List<String> row, int[] widths, ServerStatus.@Nullable State state) {
        var line = new StringBuilder();
        int room = width;
        for (int column = 0; column < row.size() && room > 0; column++) {
            String cell = (row.get(column) + " ".repeat(widths[column])).substring(0, Math.min(widths[column], room));
            room -= cell.length();
            line.append(column == STATE_COLUMN && state != null ? coloured(cell, state) : cell);
        }
        return line.toString().stripTrailing();
    }

    private String coloured(String cell, ServerStatus.State state) {
        if (!colours) {
            return cell;
        }
        String code = switch (state) {
            case LEADING, STANDALONE -> "1;32";
            case FOLLOWING, OBSERVING -> "32";
            case LOOKING, STARTING, READ_ONLY, REFUSED -> "33";
            case DOWN, UNKNOWN -> "31";
            case NOT_STARTED, STOPPED -> "2";
        };
        return "\033[" + code + "m" + cell + "\033[0m";
    }
}
