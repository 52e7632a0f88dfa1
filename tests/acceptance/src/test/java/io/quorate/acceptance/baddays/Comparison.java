package io.quorate.acceptance.baddays;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.acceptance.load.Parallel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/// Runs schedules against both systems, and writes `table.md` and a timeline of each trial to `report`. Properties:
///
/// - `baddays.schedules`: a regular expression for the names of the schedules; default: all
/// - `baddays.systems`: `QUORATE` or `APACHE`, to measure one without comparing; default: both
/// - `baddays.home`: an unpacked archive of Quorate; default: this build
/// - `baddays.together`: how many trials run at the same time
record Comparison(Testbed testbed, Path report, int together) {

    private record Task(Row row, Flavor flavor) {}

    static List<Flavor> systems() {
        String names = System.getProperty("baddays.systems", "QUORATE,APACHE");
        return Stream.of(names.split(",", -1)).map(Flavor::valueOf).toList();
    }

    void assertNoWorse(List<Schedule> schedules) throws Exception {
        String names = System.getProperty("baddays.schedules", ".*");
        List<Row> rows = schedules.stream()
                .filter(schedule -> schedule.name().matches(names))
                .map(schedule -> new Row(schedule, new ConcurrentHashMap<>()))
                .toList();
        assertThat(rows).as("schedules named %s", names).isNotEmpty();
        Testbed.remove(report);
        Files.createDirectories(report);
        var batches = rows.stream()
                .flatMap(row -> systems().stream().map(system -> new Task(row, system)))
                .gather(Gatherers.windowFixed(Integer.getInteger("baddays.together", together)));
        for (List<Task> batch : batches.toList()) {
            runTogether(batch);
            Files.writeString(report.resolve("table.md"), Row.table(rows));
        }
        System.out.print(Row.table(rows));
        assertThat(rows.stream()
                        .filter(row -> !row.worse().isEmpty())
                        .map(row -> row.schedule().name() + " " + row.worse()))
                .as("where Quorate is worse; see %s", report)
                .isEmpty();
    }

    /// All trials end a phase before the next begins, so that starting servers do not disturb a measurement.
    private void runTogether(List<Task> tasks) throws Exception {
        var trials = new ArrayList<Trial>();
        try {
            tasks.forEach(task -> trials.add(new Trial(testbed, task.row.schedule(), task.flavor)));
            Parallel.forEach(trials, Trial::startServers);
            Parallel.forEach(trials, Trial::startClients);
            Parallel.forEach(trials, trial -> {
                String timeline = "%s-%s.txt".formatted(trial.schedule.name(), trial.flavor);
                tasks.get(trials.indexOf(trial)).row.results().put(trial.flavor, trial.run(report.resolve(timeline)));
            });
        } finally {
            Parallel.forEach(trials, Trial::close);
        }
    }
}
