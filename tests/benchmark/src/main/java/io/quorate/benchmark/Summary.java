package io.quorate.benchmark;

import io.quorate.benchmark.ensemble.Candidate;
import io.quorate.benchmark.workload.Goal;
import io.quorate.benchmark.workload.Quantity;
import io.quorate.benchmark.workload.Workload;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The samples of a run side by side: one row for each workload and quantity, with the spread of every candidate over
/// the rounds and, for all but the first, that of the first one's ratio to it. Ratios are taken within a round, where
/// all had about the same machine.
///
/// @param candidates the first is the one that the others are there for
record Summary(List<String> candidates, List<Row> rows) {
    /// @param cells one for each candidate that did this work
    /// @param goal null if there is none
    record Row(
            Workload workload,
            Quantity quantity,
            Map<String, Cell> cells,
            @Nullable Goal goal) {
        /// Nothing where the candidate did not do this work.
        String text(String candidate, Function<Cell, String> ofCell) {
            Cell cell = cells.get(candidate);
            return cell == null ? "" : ofCell.apply(cell);
        }

        boolean sharesWorkloadWith(Row other) {
            return workload.name().equals(other.workload.name());
        }

        /// The goal and whether it was met; nothing if there is none, or who it refers to was not there.
        String goalText() {
            if (goal == null) {
                return "";
            }
            Cell cell = switch (goal.of()) {
                case APACHE -> cells.get(Candidate.Apache.NAME);
                case FLOOR -> cells.get(Candidate.Floor.NAME);
                case NOBODY -> cells.values().iterator().next();
            };
            if (cell == null) {
                return "";
            }
            double reached = (goal.of() == Goal.Of.NOBODY ? cell.value() : cell.ratio()).median();
            boolean met = quantity.moreIsBetter() ? reached >= goal.value() : reached <= goal.value();
            return number(goal.value()) + (goal.of() == Goal.Of.FLOOR ? " to floor" : "") + (met ? " met" : " missed");
        }
    }

    /// @param ratio of the first candidate to this one
    record Cell(Spread value, Spread ratio) {}

    Summary {
        candidates = List.copyOf(candidates);
        rows = List.copyOf(rows);
    }

    /// @param order of the candidates; who has no samples is left out
    /// @param samples of the same rounds of all candidates, at least one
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

    /// None for a round in which the other one needed nothing.
    private static List<Double> ratios(List<Double> ones, List<Double> others) {
        return IntStream.range(0, Math.min(ones.size(), others.size()))
                .mapToObj(i -> ones.get(i) / others.get(i))
                .filter(Double::isFinite)
                .toList();
    }

    /// A table of fixed width: medians, and of ratios also the smallest and the largest.
    String text() {
        var text = new StringBuilder(String.format("%-18s", ""));
        for (String candidate : candidates) {
            text.append(String.format("%11s", shortened(shown(candidate), 10)));
        }
        for (String candidate : candidates.subList(1, candidates.size())) {
            text.append(String.format("%26s", shortened(candidates.getFirst() + "/" + shown(candidate), 25)));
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
            line.append(String.format(
                    "%11s", row.text(candidate, cell -> number(cell.value().median()))));
        }
        for (String candidate : candidates.subList(1, candidates.size())) {
            line.append(String.format("%26s", row.text(candidate, cell -> spread(cell.ratio()))));
        }
        return line.append("   ").append(row.goalText()).toString().stripTrailing();
    }

    /// As people know the servers; `Apache` is short for options, and the name in files of results.
    static String shown(String candidate) {
        return candidate.equals(Candidate.Apache.NAME) ? "ZooKeeper" : candidate;
    }

    private static String shortened(String text, int most) {
        return text.length() <= most ? text : text.substring(0, most);
    }

    static String spread(Spread spread) {
        return Double.isFinite(spread.median()) && Double.isFinite(spread.min()) && Double.isFinite(spread.max())
                ? number(spread.median()) + " (" + number(spread.min()) + " to " + number(spread.max()) + ")"
                : "";
    }

    /// Three significant digits or all before the point: more would be noise.
    static String number(double value) {
        int decimals = value >= 100 ? 0 : value >= 10 ? 1 : value >= 1 ? 2 : 3;
        return String.format(Locale.ROOT, "%,." + decimals + "f", value);
    }
}
