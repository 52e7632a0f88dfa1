package io.quorate.launch;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The status of servers as a text table that fits a width.
record ServerTable(int width, boolean colours) {
    /// Columns that are omitted on a narrow terminal, in this order.
    private static final List<Integer> OPTIONAL_COLUMNS = List.of(6, 5, 3, 4);

    private static final List<String> TITLES =
            List.of("server", "address", "state", "epoch", "last zxid", "connections", "");
    private static final int STATE_COLUMN = 2;
    private static final int EPOCH_COLUMN = 3;
    private static final String GAP = "  ";

    /// One line of the table.
    ///
    /// @param name the server's id; empty if only its address is known
    record Row(String name, String address, ServerStatus status) {
        private List<String> cells() {
            return List.of(
                    name,
                    address,
                    status.state().name().replace('_', ' '),
                    status.epoch().isPresent() ? Long.toString(status.epoch().getAsLong()) : "-",
                    status.zxid().isPresent()
                            ? "0x" + Long.toHexString(status.zxid().getAsLong())
                            : "-",
                    status.connections().isPresent()
                            ? Integer.toString(status.connections().getAsInt())
                            : "-",
                    status.remark());
        }
    }

    List<String> lines(List<Row> rows) {
        List<List<String>> cells = rows.stream().map(Row::cells).toList();
        Set<Integer> dropped = dropped(rows, cells);
        var lines = new ArrayList<String>();
        lines.add(line(TITLES, cells, dropped, null));
        for (int i = 0; i < rows.size(); i++) {
            lines.add(line(cells.get(i), cells, dropped, rows.get(i).status().state()));
        }
        return lines;
    }

    private Set<Integer> dropped(List<Row> rows, List<List<String>> cells) {
        var dropped = new HashSet<Integer>();
        if (rows.stream().allMatch(row -> row.name().isEmpty())) {
            // The epoch is read from local files, so it is not known of other servers.
            dropped.add(EPOCH_COLUMN);
        }
        for (int column = 0; column < TITLES.size(); column++) {
            int empty = column;
            if (cells.stream().allMatch(row -> row.get(empty).isEmpty())) {
                dropped.add(column);
            }
        }
        for (int candidate : OPTIONAL_COLUMNS) {
            int total = 0;
            for (int column = 0; column < TITLES.size(); column++) {
                // The last column is cut rather than omitted as long as a word of it fits.
                int wanted = column == 6 ? Math.min(12, columnWidth(column, cells)) : columnWidth(column, cells);
                total += dropped.contains(column) ? 0 : wanted + GAP.length();
            }
            if (total - GAP.length() > width) {
                dropped.add(candidate);
            }
        }
        return dropped;
    }

    private static int columnWidth(int column, List<List<String>> cells) {
        return Math.max(
                TITLES.get(column).length(),
                cells.stream().mapToInt(row -> row.get(column).length()).max().orElse(0));
    }

    private String line(
            List<String> row, List<List<String>> all, Set<Integer> dropped, ServerStatus.@Nullable State state) {
        var line = new StringBuilder();
        int room = width;
        for (int column = 0; column < row.size() && room > 0; column++) {
            if (dropped.contains(column)) {
                continue;
            }
            String cell = pad(row.get(column), columnWidth(column, all)) + GAP;
            cell = cell.substring(0, Math.min(cell.length(), room));
            room -= cell.length();
            line.append(column == STATE_COLUMN && state != null ? coloured(cell, state) : cell);
        }
        return line.toString().stripTrailing();
    }

    private static String pad(String text, int width) {
        return text + " ".repeat(width - text.length());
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
