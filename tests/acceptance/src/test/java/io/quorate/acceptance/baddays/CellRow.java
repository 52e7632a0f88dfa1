package io.quorate.acceptance.baddays;

import static java.util.stream.Collectors.joining;

import io.quorate.acceptance.harness.Flavor;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;

/// The results of one cell, for one system or for both, and the verdict.
record CellRow(Cell cell, Map<Flavor, CellResult> results) {
    /// By this much, chance can make two runs of one system differ. A write begins up to one pause after the event,
    /// and a client waits at random before it reconnects.
    private static final double TOLERANCE_SECONDS = Client.WRITE_PAUSE_MILLIS / 1e3 + Column.RECONNECT_SECONDS;

    /// TCP repeats a lost SYN after this time.
    private static final double LOST_SYN_SECONDS = 1;

    private static final String HEAD = """
            Each figure is Quorate / ZooKeeper. Bold: Quorate is worse. ">": service did not return. "-": no result.
            Each running server has two sessions of 30 s, one of 4 s and one of 6 s.

            | weakness.event | without service, s | disconnected, 30 s | disconnected, short | lost sessions | elections |
            | --- | --- | --- | --- | --- | --- |
            """;

    /// False unless both systems have run.
    boolean isWorse() {
        return waitsLonger() || disconnectsMore();
    }

    private boolean waitsLonger() {
        double tolerance = TOLERANCE_SECONDS + (cell.weakness() == Weakness.PACKET_LOSS ? LOST_SYN_SECONDS : 0);
        return compare((quorate, zooKeeper) -> zooKeeper.recovered()
                && (!quorate.recovered() || quorate.waitSeconds() > zooKeeper.waitSeconds() + tolerance));
    }

    private boolean disconnectsMore() {
        return compare((quorate, zooKeeper) -> quorate.disconnectedLong() > zooKeeper.disconnectedLong());
    }

    private boolean compare(BiPredicate<CellResult, CellResult> isWorse) {
        CellResult quorate = results.get(Flavor.QUORATE);
        CellResult zooKeeper = results.get(Flavor.APACHE);
        return quorate != null && zooKeeper != null && isWorse.test(quorate, zooKeeper);
    }

    String line() {
        return Row.line(
                cell.name(),
                Stream.of(
                        bold(waitsLonger(), figures(CellRow::formatWait)),
                        bold(disconnectsMore(), figures(CellResult::disconnectedLong)),
                        figures(CellResult::disconnectedShort),
                        figures(CellResult::lostSessions),
                        figures(CellResult::elections)));
    }

    private static String formatWait(CellResult result) {
        return String.format(Locale.ROOT, "%s%.1f", result.recovered() ? "" : "> ", result.waitSeconds());
    }

    private String figures(Function<CellResult, Object> figure) {
        return Stream.of(Flavor.QUORATE, Flavor.APACHE)
                .map(results::get)
                .map(result -> result == null ? "-" : figure.apply(result).toString())
                .collect(joining(" / "));
    }

    private static String bold(boolean worse, String figures) {
        return worse ? "**" + figures + "**" : figures;
    }

    static String table(List<CellRow> rows) {
        return HEAD + rows.stream().map(CellRow::line).collect(joining());
    }
}
