package io.quorate.acceptance.baddays;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.acceptance.load.Parallel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// Runs the comparison, and writes `table.md` and a timeline of each trial to `target/bad-days`. Properties:
///
/// - `baddays.schedules`: a regular expression for the names of the schedules; default: all
/// - `baddays.systems`: `QUORATE` or `APACHE`, to measure one without comparing; default: both
/// - `baddays.home`: an unpacked archive of Quorate; default: this build
/// - `baddays.seed`: draws other schedules; default: 1
/// - `baddays.together`: how many schedules run at the same time; default: 3
@Tag("long")
@EnabledOnOs(OS.LINUX)
final class BadDaysTest extends OnTestbed {
    private static final Path REPORT = Archive.TARGET.resolve("bad-days");

    @Test
    void quorateIsNoWorseThanZooKeeper() throws Exception {
        String names = System.getProperty("baddays.schedules", ".*");
        List<Schedule> schedules = Schedule.all(Long.getLong("baddays.seed", 1)).stream()
                .filter(schedule -> schedule.name().matches(names))
                .toList();
        assertThat(schedules).as("schedules named %s", names).isNotEmpty();
        Testbed.remove(REPORT);
        Files.createDirectories(REPORT);

        var rows = new ArrayList<Row>();
        var batches = schedules.stream().gather(Gatherers.windowFixed(Integer.getInteger("baddays.together", 3)));
        for (List<Schedule> batch : batches.toList()) {
            for (Row row : runTogether(batch)) {
                System.out.print(row.schedule().name() + " " + row.line());
                rows.add(row);
            }
            Files.writeString(REPORT.resolve("table.md"), Row.table(rows));
        }

        assertThat(rows.stream()
                        .filter(row -> !row.worse().isEmpty())
                        .map(row -> row.schedule().name() + " " + row.worse()))
                .as("where Quorate is worse; see %s", REPORT)
                .isEmpty();
    }

    /// All trials end a phase before the next begins, so that starting servers do not disturb a measurement.
    private List<Row> runTogether(List<Schedule> schedules) throws Exception {
        List<Flavor> flavors = Stream.of(
                        System.getProperty("baddays.systems", "QUORATE,APACHE").split(",", -1))
                .map(Flavor::valueOf)
                .toList();
        var trials = new ArrayList<Trial>();
        List<Row> rows = schedules.stream()
                .map(schedule -> new Row(schedule, new ConcurrentHashMap<>()))
                .toList();
        try {
            for (Schedule schedule : schedules) {
                flavors.forEach(flavor -> trials.add(new Trial(testbed, schedule, flavor)));
            }
            Parallel.forEach(trials, Trial::startServers);
            Parallel.forEach(trials, Trial::startClients);
            Parallel.forEach(trials, trial -> {
                String timeline = "%s-%s.txt".formatted(trial.schedule.name(), trial.flavor);
                rows.get(schedules.indexOf(trial.schedule))
                        .results()
                        .put(trial.flavor, trial.run(REPORT.resolve(timeline)));
            });
        } finally {
            Parallel.forEach(trials, Trial::close);
        }
        return rows;
    }
}
