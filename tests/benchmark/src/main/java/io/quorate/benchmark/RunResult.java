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
record RunResult(String started, RunConditions conditions, Summary summary) {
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
        Optional<Summary.Row> own = summary.rows().stream()
                .filter(one -> one.sharesWorkloadWith(row) && one.quantity() == row.quantity())
                .findFirst();
        return row.cells().containsKey(candidate)
                ? own.map(one -> one.ratioText(candidate)).orElse("")
                : "";
    }
}
