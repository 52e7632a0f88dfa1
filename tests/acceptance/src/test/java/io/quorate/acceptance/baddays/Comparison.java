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

/// Runs schedules against both systems. It writes to `report` a timeline of each trial, `table.md`,
/// which compares the systems, and `libraries.md`, which compares the client libraries on each
/// system. Properties:
///
/// - `baddays.schedules`: a regular expression for the names of the schedules; default: all
/// - `baddays.systems`: `QUORATE` or `APACHE`, to compare only the libraries on it; default: both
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
        var libraries = new ArrayList<LibraryRow>();
        for (List<Task> batch : batches.toList()) {
            libraries.addAll(runTogether(batch));
            Files.writeString(report.resolve("libraries.md"), LibraryRow.table(libraries));
            Files.writeString(report.resolve("table.md"), Row.table(rows));
        }
        System.out.print(Row.table(rows) + "\n" + LibraryRow.table(libraries));
        Stream<String> ofServers = rows.stream()
                .filter(row -> !row.worse().isEmpty())
                .map(row -> row.schedule().name() + " " + row.worse());
        assertThat(Stream.concat(ofServers, LibraryRow.findings(libraries).stream()))
                .as("where Quorate is worse than ZooKeeper, or its client than Curator; see %s", report)
                .isEmpty();
    }

    /// All trials end a phase before the next begins, so that starting servers do not disturb a measurement.
    private List<LibraryRow> runTogether(List<Task> tasks) throws Exception {
        var trials = new ArrayList<Trial>();
        var libraries = new ConcurrentHashMap<Trial, LibraryRow>();
        try {
            tasks.forEach(task -> trials.add(new Trial(testbed, task.row.schedule(), task.flavor)));
            Parallel.forEach(trials, Trial::startServers);
            Parallel.forEach(trials, Trial::startClients);
            Parallel.forEach(trials, trial -> {
                String timeline = "%s-%s.txt".formatted(trial.schedule.name(), trial.flavor);
                Trial.Outcome outcome = trial.run(report.resolve(timeline));
                tasks.get(trials.indexOf(trial)).row.results().put(trial.flavor, outcome.servers());
                libraries.put(trial, outcome.libraries());
            });
            return trials.stream().map(libraries::get).toList();
        } finally {
            Parallel.forEach(trials, Trial::close);
        }
    }
}
