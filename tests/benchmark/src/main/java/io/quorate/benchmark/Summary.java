package io.quorate.benchmark;

import io.quorate.benchmark.ensemble.ServerUnderTest;
import io.quorate.benchmark.workload.Quantity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The samples of a run, as one {@link Row} per workload and quantity.
///
/// @param candidates the names of the servers, without those that have no samples; the first is compared with the
///     others
/// @param samples in the order of their rounds
record Summary(List<String> candidates, List<Sample> samples) {
    /// @param rounds the values of each server that has some, in the order of the candidates
    record Row(String workload, Quantity quantity, Map<String, List<Double>> rounds) {
        boolean isEmpty() {
            return rounds.isEmpty();
        }

        Spread value(String server) {
            return Spread.of(rounds.getOrDefault(server, List.of()));
        }

        /// The ratio of the medians, which a reader of the row would compute, and the range of the rounds' ratios.
        Spread ratio(String server, String other) {
            Spread ofRounds = ratiosOfRounds(server, other);
            double ofMedians = value(server).median() / value(other).median();
            return new Spread(ofRounds.min(), Double.isFinite(ofMedians) ? ofMedians : Double.NaN, ofRounds.max());
        }

        /// Skips rounds whose divisor is zero.
        private Spread ratiosOfRounds(String server, String other) {
            List<Double> ones = rounds.getOrDefault(server, List.of());
            List<Double> others = rounds.getOrDefault(other, List.of());
            return Spread.of(IntStream.range(0, Math.min(ones.size(), others.size()))
                    .mapToObj(i -> ones.get(i) / others.get(i))
                    .filter(Double::isFinite)
                    .toList());
        }

        /// The relative difference between the ratio of the medians and the median of the ratios; NaN without figures.
        double disagreement(String server, String other) {
            return Math.abs(ratio(server, other).median()
                            / ratiosOfRounds(server, other).median()
                    - 1);
        }

        /// Empty if the server did not run the workload.
        String medianText(String server) {
            return rounds.containsKey(server) ? number(value(server).median(), quantity) : "";
        }
    }

    Summary {
        candidates = candidates.stream()
                .filter(samples.stream().map(Sample::candidate).toList()::contains)
                .toList();
    }

    /// If a workload occurs in several runs, the last one wins.
    static Summary merged(List<RunResult> runs) {
        var candidates = new LinkedHashSet<String>();
        var samples = new ArrayList<Sample>();
        for (RunResult run : runs) {
            List<String> newer = run.summary().workloads();
            samples.removeIf(sample -> newer.contains(sample.workload()));
            samples.addAll(run.summary().samples);
            candidates.addAll(run.summary().candidates);
        }
        return new Summary(List.copyOf(candidates), samples);
    }

    String first() {
        return candidates.getFirst();
    }

    List<String> others() {
        return candidates.subList(1, candidates.size());
    }

    List<String> floorLast() {
        return candidates.stream()
                .sorted(Comparator.comparing(ServerUnderTest.Floor.NAME::equals))
                .toList();
    }

    /// The names of the workloads that have figures.
    List<String> workloads() {
        return samples.stream().map(Sample::workload).distinct().toList();
    }

    /// The row is empty if it was not measured.
    Row row(String workload, Quantity quantity) {
        var rounds = new LinkedHashMap<String, List<Double>>();
        for (String server : candidates) {
            samples.stream()
                    .filter(sample -> sample.candidate().equals(server)
                            && sample.workload().equals(workload))
                    .map(sample -> sample.outcome().figure(quantity))
                    .filter(value -> !value.isNaN())
                    .forEach(value -> rounds.computeIfAbsent(server, _ -> new ArrayList<>())
                            .add(value));
        }
        return new Row(workload, quantity, rounds);
    }

    /// The measured rows of a workload.
    List<Row> rows(String workload) {
        return Stream.of(Quantity.values())
                .map(quantity -> row(workload, quantity))
                .filter(row -> !row.isEmpty())
                .toList();
    }

    /// A table with each server's median, and the first server's ratio to each other one.
    ///
    /// @param earlier a run whose ratios are shown as well
    Table<Row> comparison(String corner, @Nullable Summary earlier) {
        var table = new Table<Row>(corner);
        List<String> floorLast = floorLast();
        floorLast.forEach(server -> table.number(displayName(server), row -> row.medianText(server)));
        for (String other : floorLast.subList(1, floorLast.size())) {
            table.column("to " + displayName(other), row -> ratioText(row, other));
            if (earlier != null) {
                table.column("earlier", row -> earlier.ratioText(earlier.row(row.workload, row.quantity), other));
            }
        }
        return table;
    }

    private String ratioText(Row row, String other) {
        return spread(row.ratio(first(), other));
    }

    /// All rows, for a terminal.
    String text() {
        var text = new StringJoiner("\n");
        for (String workload : workloads()) {
            Table<Row> table = comparison(workload, null);
            rows(workload).forEach(row -> table.add("  " + row.quantity(), row));
            text.add(table.fixedWidth());
        }
        return text.toString();
    }

    /// The display name. Options and result files call ZooKeeper `Apache`.
    static String displayName(String candidate) {
        return candidate.equals(ServerUnderTest.Apache.NAME) ? "ZooKeeper" : candidate;
    }

    static String spread(Spread spread) {
        return Double.isFinite(spread.median()) && Double.isFinite(spread.min()) && Double.isFinite(spread.max())
                ? number(spread.median()) + " (" + number(spread.min()) + " to " + number(spread.max()) + ")"
                : "";
    }

    static String number(double value, Quantity quantity) {
        if (quantity == Quantity.NAMED && Double.isInfinite(value)) {
            return "never";
        }
        return quantity.isCount() && value == Math.rint(value) ? Long.toString((long) value) : number(value);
    }

    /// At least three significant digits; more would be noise.
    static String number(double value) {
        int decimals = value >= 100 ? 0 : value >= 10 ? 1 : value >= 1 ? 2 : 3;
        return String.format(Locale.ROOT, "%,." + decimals + "f", value);
    }
}
