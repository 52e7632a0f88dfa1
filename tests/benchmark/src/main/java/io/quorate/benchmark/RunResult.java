package io.quorate.benchmark;

import io.quorate.benchmark.workload.Workload;
import io.quorate.benchmark.workload.Workloads;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// What a run found, and where.
///
/// @param started when, as ISO 8601 writes it
record RunResult(String started, Circumstances circumstances, Summary summary) {
    /// Several runs as one. Of a workload that more than one of them has, the last one's figures count.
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

    /// The ratio that this run had; nothing if it did not measure that.
    String ratio(Summary.Row row, String candidate) {
        Optional<Summary.Row> own = summary.rows().stream()
                .filter(one -> one.sharesWorkloadWith(row) && one.quantity() == row.quantity())
                .findFirst();
        return !row.cells().containsKey(candidate)
                ? ""
                : own.map(one -> one.text(candidate, cell -> Summary.spread(cell.ratio())))
                        .orElse("");
    }
}
