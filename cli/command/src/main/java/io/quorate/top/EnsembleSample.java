package io.quorate.top;

import io.quorate.model.Zxid;
import io.quorate.probe.RunningServer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The replies of all servers of an ensemble at one time.
///
/// @param nanos the time, from `System.nanoTime()`
record EnsembleSample(long nanos, List<RunningServer> servers) {
    private static final List<String> TITLES = List.of(
            "server",
            "role",
            "last zxid",
            "behind",
            "requests/s",
            "read ms",
            "write ms",
            "waiting",
            "clients",
            "sessions",
            "znodes",
            "watches");

    /// The first columns hold text and are aligned left, the others numbers.
    private static final int TEXTS = 2;

    private static final String UNKNOWN = "-";
    private static final String GAP = "  ";

    /// A line of titles and one for each server.
    ///
    /// @param before an earlier sample of the same servers; null if this is the first
    List<String> lines(@Nullable EnsembleSample before) {
        long highest = servers.stream()
                .mapToLong(server -> server.zxid().orElse(Zxid.ZERO).value())
                .max()
                .orElse(0);
        List<List<String>> rows = new ArrayList<>(List.of(TITLES));
        for (int i = 0; i < servers.size(); i++) {
            rows.add(row(i, highest, before));
        }
        return rows.stream().map(row -> line(row, rows)).toList();
    }

    private List<String> row(int index, long highest, @Nullable EnsembleSample before) {
        RunningServer server = servers.get(index);
        if (!server.isServing()) {
            return List.of(server.name(), server.answersAtAll() ? "serves nobody" : server.silence());
        }
        Activity activity = new Activity(
                before == null ? null : new Reading(before.servers.get(index), before.nanos),
                new Reading(server, nanos));
        long zxid = server.zxid().orElse(Zxid.ZERO).value();
        return List.of(
                server.name(),
                server.mode().orElse(UNKNOWN),
                "0x" + Long.toHexString(zxid),
                new Zxid(zxid).epoch() == new Zxid(highest).epoch() ? Long.toString(highest - zxid) : "an epoch",
                Cell.count(activity.requestsPerSecond()).text(),
                Cell.of(activity.mean("readlatency"), "%.2f").text(),
                Cell.of(activity.mean("updatelatency"), "%.2f").text(),
                Cell.count(server.metric("outstanding_requests")).text(),
                Cell.count(server.metric("num_alive_connections")).text(),
                Cell.count(server.metric("global_sessions")).text(),
                Cell.count(server.metric("znode_count")).text(),
                Cell.count(server.metric("watch_count")).text());
    }

    private static String line(List<String> row, List<List<String>> all) {
        StringBuilder line = new StringBuilder();
        for (int column = 0; column < row.size(); column++) {
            int place = column;
            int width = all.stream()
                    .filter(other -> place == 0 || other.size() == TITLES.size())
                    .mapToInt(other -> other.get(place).length())
                    .max()
                    .orElse(0);
            String blanks = " ".repeat(Math.max(0, width - row.get(column).length()));
            line.append(column < TEXTS ? row.get(column) + blanks : blanks + row.get(column))
                    .append(GAP);
        }
        return line.toString().stripTrailing();
    }
}
