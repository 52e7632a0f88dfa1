package io.quorate.benchmark;

import io.quorate.benchmark.workload.Workload;
import io.quorate.benchmark.workload.Workloads;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The results of a run and its conditions.
///
/// @param started the start time in ISO 8601
/// @param steps empty in the files of older versions
record RunResult(String started, RunConditions conditions, Summary summary, List<StepReport> steps) {
    /// The conditions, the duration and what went wrong, as lines of text.
    String text() {
        var text = new StringBuilder(conditions.text());
        if (!steps.isEmpty()) {
            long seconds = steps.stream().mapToLong(StepReport::elapsedSeconds).sum();
            int minRounds = steps.stream().mapToInt(StepReport::rounds).min().orElseThrow();
            text.append("duration: %d min %d s; rounds per figure: at least %d\n"
                    .formatted(seconds / 60, seconds % 60, minRounds));
        }
        for (StepReport step : steps) {
            step.failed().forEach(server -> text.append(line(step, server, "failed, and is left out")));
            step.wrong()
                    .forEach(server ->
                            text.append(line(step, server, "sent wrong replies, so its figures are invalid")));
        }
        return text.toString();
    }

    private static String line(StepReport step, String server, String what) {
        return step.workload() + ": " + Summary.displayName(server) + " " + what + "\n";
    }

    /// The names of the workloads that have figures.
    List<String> workloads() {
        return summary.rows().stream()
                .map(row -> row.workload().name())
                .distinct()
                .toList();
    }

    /// Merges several runs. If a workload occurs in more than one, the last run wins.
    static Summary merged(List<RunResult> runs) {
        var rows = new ArrayList<Summary.Row>();
        for (RunResult run : runs) {
            rows.removeIf(row -> run.summary.rows().stream().anyMatch(newer -> newer.sharesWorkloadWith(row)));
            rows.addAll(run.summary.rows());
        }
        List<String> order = Workloads.all().stream().map(Workload::name).toList();
        rows.sort(Comparator.comparingInt(row -> order.indexOf(row.workload().name())));
        List<String> candidates = runs.stream()
                .flatMap(run -> run.summary.candidates().stream())
                .distinct()
                .toList();
        return new Summary(candidates, rows);
    }

    /// This run's ratio for the workload and quantity of `row`. Empty if it was not measured.
    String ratio(Summary.Row row, String candidate) {
        Optional<Summary.Row> own = summary.find(row.workload().name(), row.quantity());
        return row.cells().containsKey(candidate)
                ? own.map(one -> one.ratioText(candidate)).orElse("")
                : "";
    }
}
