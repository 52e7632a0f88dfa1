package io.quorate.acceptance.baddays;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.acceptance.load.Parallel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import org.assertj.core.api.ThrowingConsumer;

/// Runs cells against both systems, in batches. Writes `table.md`, a timeline of each trial, and the server logs of
/// worse cells to `report`. A trial that fails does not stop the others.
final class CellComparison {
    /// More starts would pause the running servers, and Quorate would learn longer timeouts from the pauses.
    private static final int STARTS_TOGETHER = Runtime.getRuntime().availableProcessors();

    /// Between the events of a batch, so that their elections do not compete for the processors.
    private static final Duration STAGGER = Duration.ofMillis(600);

    private final Testbed testbed;
    private final Path report;
    private final LargeTree tree;
    private final List<CellRow> rows;
    private final Map<String, String> failuresByTrial = new ConcurrentHashMap<>();

    CellComparison(Testbed testbed, Path report, LargeTree tree, List<Cell> cells) {
        this.testbed = testbed;
        this.report = report;
        this.tree = tree;
        rows = cells.stream()
                .map(cell -> new CellRow(cell, new ConcurrentHashMap<>()))
                .toList();
    }

    /// @param together the limit for the weights of the cells in a batch
    void assertNoWorse(int together) throws Exception {
        Testbed.remove(report);
        Files.createDirectories(report);
        if (Comparison.systems().contains(Flavor.APACHE)) {
            // The first ZooKeeper to stop writes a class archive, which must not delay a measured stop.
            testbed.ensemble(2, Flavor.APACHE, Map.of()).asProcesses().start().stop();
        }
        for (List<CellRow> batch : batches(together)) {
            runTogether(batch);
        }
        System.out.print(CellRow.table(rows));
        var problems = new ArrayList<String>();
        rows.stream()
                .filter(CellRow::isWorse)
                .forEach(row -> problems.add(row.cell().name()));
        failuresByTrial.forEach((trial, failure) -> problems.add(trial + ": " + failure));
        assertThat(problems)
                .as("where Quorate is worse, or a trial has failed; see %s", report)
                .isEmpty();
    }

    private List<List<CellRow>> batches(int together) {
        var batches = new ArrayList<List<CellRow>>();
        int room = 0;
        for (CellRow row : rows) {
            int weight = row.cell().weakness().weight();
            if (weight > room) {
                batches.add(new ArrayList<>());
                room = together;
            }
            batches.getLast().add(row);
            room -= weight;
        }
        return batches;
    }

    /// All trials end a phase before the next begins, so that starting servers do not disturb a measurement.
    private void runTogether(List<CellRow> batch) throws Exception {
        var trials = new ArrayList<CellTrial>();
        try {
            for (CellRow row : batch) {
                for (Flavor flavor : Comparison.systems()) {
                    trials.add(new CellTrial(testbed, row, flavor));
                }
            }
            phase("start", trials, STARTS_TOGETHER, trial -> trial.startServers(tree));
            phase("weakness", trials, trials.size(), CellTrial::weaken);
            phase("event", trials, trials.size(), trial -> {
                Thread.sleep(STAGGER.multipliedBy(trials.indexOf(trial)));
                trial.row.results().put(trial.flavor, trial.run(report.resolve(trial.name() + ".txt")));
                writeTable();
            });
            for (CellTrial trial : trials) {
                // With one result there is no verdict, so the logs may be needed.
                if (trial.row.isWorse() || trial.row.results().size() < 2) {
                    trial.copyLogsTo(report);
                }
            }
        } finally {
            Parallel.forEach(trials, CellTrial::close);
        }
    }

    private void phase(String name, List<CellTrial> trials, int together, ThrowingConsumer<CellTrial> step)
            throws Exception {
        long startNanos = System.nanoTime();
        var slots = new Semaphore(together, true);
        List<CellTrial> intact = trials.stream()
                .filter(trial -> !failuresByTrial.containsKey(trial.name()))
                .toList();
        Parallel.forEach(intact, trial -> {
            slots.acquire();
            try {
                trial.site.network.onRouter(() -> {
                    step.accept(trial);
                    return trial;
                });
            } catch (ExecutionException e) {
                failuresByTrial.put(trial.name(), e.getMessage() + " (phase: " + name + ")");
                new AssertionError(trial.name() + " has failed", e.getCause()).printStackTrace(System.out);
            } finally {
                slots.release();
            }
        });
        System.out.printf("%s of %d trials: %.0f s%n", name, intact.size(), (System.nanoTime() - startNanos) / 1e9);
    }

    private synchronized void writeTable() throws IOException {
        Files.writeString(report.resolve("table.md"), CellRow.table(rows));
    }
}
