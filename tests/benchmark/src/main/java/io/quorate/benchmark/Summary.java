package io.quorate.benchmark;

import io.quorate.benchmark.ensemble.ServerUnderTest;
import io.quorate.benchmark.workload.Goal;
import io.quorate.benchmark.workload.Quantity;
import io.quorate.benchmark.workload.Workload;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The samples of a run, with one row per workload and quantity. A row has each server's spread over the rounds, and
/// the spread of the first server's ratio to it. Ratios are computed within a round, where the conditions were
/// similar.
///
/// @param candidates the names of the servers; the first is compared with the others
record Summary(List<String> candidates, List<Row> rows) {
    /// @param cells one for each server that ran the workload
    /// @param goal null if there is none
    record Row(
            Workload workload,
            Quantity quantity,
            Map<String, Cell> cells,
            @Nullable Goal goal) {
        /// The server's median. Empty if the server did not run the workload.
        String medianText(String candidate) {
            Cell cell = cells.get(candidate);
            return cell == null ? "" : number(cell.value().median(), quantity);
        }

        /// The first server's ratio to this server. Empty if either did not run the workload.
        String ratioText(String candidate) {
            Cell cell = cells.get(candidate);
            return cell == null ? "" : spread(cell.ratio());
        }

        boolean sharesWorkloadWith(Row other) {
            return workload.name().equals(other.workload.name());
        }

        /// The goal and whether it was met. Empty if there is no goal, or its reference server was not measured.
        String goalText() {
            Optional<Boolean> met = meetsGoal();
            if (goal == null || met.isEmpty()) {
                return "";
            }
            return number(goal.value(), quantity)
                    + (goal.baseline() == Goal.Baseline.FLOOR ? " to floor" : "")
                    + (met.get() ? " met" : " missed");
        }

        /// Empty if there is no goal, or its reference server was not measured.
        Optional<Boolean> meetsGoal() {
            if (goal == null) {
                return Optional.empty();
            }
            Cell cell = switch (goal.baseline()) {
                case APACHE -> cells.get(ServerUnderTest.Apache.NAME);
                case FLOOR -> cells.get(ServerUnderTest.Floor.NAME);
                case ABSOLUTE -> cells.values().iterator().next();
            };
            if (cell == null) {
                return Optional.empty();
            }
            double reached = (goal.baseline() == Goal.Baseline.ABSOLUTE ? cell.value() : cell.ratio()).median();
            return Optional.of(quantity.moreIsBetter() ? reached >= goal.value() : reached <= goal.value());
        }
    }

    /// @param ratio the first server's value divided by this server's
    record Cell(Spread value, Spread ratio) {}

    Summary {
        candidates = List.copyOf(candidates);
        rows = List.copyOf(rows);
    }

    /// @param order the names of the servers; those without samples are omitted
    /// @param samples at least one, with the same rounds for all servers
    static Summary of(List<String> order, List<Sample> samples) {
        List<String> candidates = order.stream()
                .filter(name ->
                        samples.stream().anyMatch(sample -> sample.candidate().equals(name)))
                .toList();
        var rows = new ArrayList<Row>();
        for (Workload workload :
                samples.stream().map(Sample::workload).distinct().toList()) {
            for (Quantity quantity : Quantity.values()) {
                List<Double> first = values(samples, candidates.getFirst(), workload, quantity);
                var cells = new LinkedHashMap<String, Cell>();
                for (String candidate : candidates) {
                    List<Double> values = values(samples, candidate, workload, quantity);
                    if (!values.isEmpty()) {
                        cells.put(candidate, new Cell(Spread.of(values), Spread.of(ratios(first, values))));
                    }
                }
                if (!cells.isEmpty()) {
                    rows.add(new Row(workload, quantity, cells, workload.goals().get(quantity)));
                }
            }
        }
        return new Summary(candidates, rows);
    }

    private static List<Double> values(List<Sample> samples, String candidate, Workload workload, Quantity quantity) {
        return samples.stream()
                .filter(sample -> sample.candidate().equals(candidate)
                        && sample.workload().equals(workload))
                .sorted(Comparator.comparingInt(Sample::round))
                .map(sample -> sample.outcome().figure(quantity))
                .filter(value -> !value.isNaN())
                .toList();
    }

    /// Skips rounds in which the divisor is zero.
    private static List<Double> ratios(List<Double> ones, List<Double> others) {
        return IntStream.range(0, Math.min(ones.size(), others.size()))
                .mapToObj(i -> ones.get(i) / others.get(i))
                .filter(Double::isFinite)
                .toList();
    }

    /// Empty if it was not measured.
    Optional<Row> find(String workload, Quantity quantity) {
        return rows.stream()
                .filter(row ->
                        row.quantity() == quantity && row.workload().name().equals(workload))
                .findFirst();
    }

    /// A fixed-width table of medians. Ratios also show their minimum and maximum.
    String text() {
        var text = new StringBuilder(String.format("%-18s", ""));
        for (String candidate : candidates) {
            text.append(String.format("%11s", shortened(displayName(candidate), 10)));
        }
        for (String candidate : candidates.subList(1, candidates.size())) {
            text.append(String.format("%26s", shortened(candidates.getFirst() + "/" + displayName(candidate), 25)));
        }
        text.append("   goal\n");
        Workload last = null;
        for (Row row : rows) {
            if (!row.workload().equals(last)) {
                text.append('\n').append(row.workload().name()).append('\n');
            }
            text.append(line(row)).append('\n');
            last = row.workload();
        }
        return text.toString();
    }

    private String line(Row row) {
        var line = new StringBuilder(String.format("  %-16s", row.quantity()));
        for (String candidate : candidates) {
            line.append(String.format("%11s", row.medianText(candidate)));
        }
        for (String candidate : candidates.subList(1, candidates.size())) {
            line.append(String.format("%26s", row.ratioText(candidate)));
        }
        return line.append("   ").append(row.goalText()).toString().stripTrailing();
    }

    /// The display name. Options and result files call ZooKeeper `Apache`.
    static String displayName(String candidate) {
        return candidate.equals(ServerUnderTest.Apache.NAME) ? "ZooKeeper" : candidate;
    }

    private static String shortened(String text, int maxLength) {
        return text.length() <= maxLength ? text : text.substring(0, maxLength);
    }

    static String spread(Spread spread) {
        return Double.isFinite(spread.median()) && Double.isFinite(spread.min()) && Double.isFinite(spread.max())
                ? number(spread.median()) + " (" + number(spread.min()) + " to " + number(spread.max()) + ")"
                : "";
    }

    static String number(double value, Quantity quantity) {
        return quantity.isCount() && value == Math.rint(value) ? Long.toString((long) value) : number(value);
    }

    /// At least three significant digits; more would be noise.
    static String number(double value) {
        int decimals = value >= 100 ? 0 : value >= 10 ? 1 : value >= 1 ? 2 : 3;
        return String.format(Locale.ROOT, "%,." + decimals + "f", value);
    }
}
