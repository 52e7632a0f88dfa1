package io.quorate.acceptance.systems;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.diagnoses.Diagnoses;
import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.migration.PlanCommands;
import io.quorate.harness.Mode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Each system starts on Quorate, meets the faults, is migrated to ZooKeeper, meets them again, and is migrated back.
/// The costs go to `target/systems`, for docs/systems.md.
@Tag("long")
@EnabledOnOs(OS.LINUX)
final class RealSystemsTest extends OnTestbed {
    /// The shipped limits, which those of the tests would replace. Handovers need the HTTP port.
    private static final Map<String, String> SETTINGS = Map.of(
            "minSessionTimeout",
            "4000",
            "maxSessionTimeout",
            "40000",
            "maxClientCnxns",
            "60",
            "admin.enableServer",
            "true",
            "admin.serverAddress",
            "127.0.0.1");

    private final StringBuilder report = new StringBuilder("""
            | servers | event | master at | stall in ms | lost sessions | failovers | exits |
            | --- | --- | --- | --- | --- | --- | --- |
            """);

    /// Those of this part of the long check. `-Dsystems=Kafka|Solr` selects some.
    static List<RealSystem> systems() {
        String[] shard = System.getProperty("tests.shard", "1/1").split("/", -1);
        List<RealSystem> all = List.of(RealSystem.values());
        return all.stream()
                .filter(system -> all.indexOf(system) % Integer.parseInt(shard[1]) + 1 == Integer.parseInt(shard[0]))
                .filter(system -> system.title.matches(System.getProperty("systems", ".*")))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("systems")
    void itWorksThroughFaultsAndMigrations(RealSystem system) throws Exception {
        Ensemble ensemble =
                testbed.ensemble(3, Flavor.QUORATE, SETTINGS).asProcesses().start();
        var meter = new CostMeter(ensemble, system, new RunningSystem(testbed, system, ensemble.connectString()));
        Path plan = testbed.closing(new PlanCommands(ensemble, testbed.directory()))
                .plan(testbed.directory().resolve("plan"));
        meter.running().verify();
        new Diagnoses(testbed, ensemble).assertSilence();
        for (Member member : ensemble.members()) {
            assertThat(member.logAfter(0)).doesNotContain("Condition client_");
        }

        for (Flavor flavor : List.of(Flavor.QUORATE, Flavor.APACHE)) {
            for (boolean atLeader : List.of(false, true)) {
                placeMaster(meter, flavor, atLeader);
                record(meter, flavor, "killed leader", () -> killLeader(meter, flavor));
                placeMaster(meter, flavor, atLeader);
                record(meter, flavor, "frozen leader", () -> freezeLeader(meter));
            }
            record(meter, flavor, "rolling restart", () -> restartAll(meter, flavor));
            meter.running().verify();
            record(
                    meter,
                    flavor,
                    "migration",
                    () -> assertThat(testbed.quorate(
                                            "migrate",
                                            plan,
                                            "--yes",
                                            "--settle",
                                            "2",
                                            flavor == Flavor.QUORATE ? List.of("--back") : List.of())
                                    .succeeded())
                            .contains("Done: all 3 servers"));
            meter.running().verify();
        }
    }

    private void record(CostMeter meter, Flavor flavor, String name, Runnable event) throws IOException {
        report.append("| %s | %s | %s | %s |\n"
                .formatted(flavor.title(), name, meter.serverOfMaster().awaitServing(), meter.measure(event)));
        Files.writeString(
                Files.createDirectories(Archive.TARGET.resolve("systems")).resolve(meter.system().title + ".md"),
                report);
    }

    private static void killLeader(CostMeter meter, Flavor flavor) {
        Member leader = meter.ensemble().leader();
        leader.kill();
        meter.ensemble().awaitServing();
        meter.running().awaitProgress();
        leader.start(flavor);
        meter.ensemble().awaitServing();
    }

    private static void freezeLeader(CostMeter meter) {
        Member leader = meter.ensemble().leader();
        leader.freeze();
        Set<String> _ = CostMeter.awaitConnectedOwners(meter.ensemble().allExcept(leader));
        meter.running().awaitProgress();
        leader.thaw();
        meter.ensemble().awaitServing();
    }

    /// Left to chance, the clients would gather at server 1, which seldom leads.
    private static void placeMaster(CostMeter meter, Flavor flavor, boolean atLeader) {
        Ensemble ensemble = meter.ensemble();
        // With ZooKeeper, Spark's master exits wherever it is connected, and also when it is moved.
        boolean isPointless = flavor == Flavor.APACHE && meter.system() == RealSystem.SPARK;
        while (!isPointless && meter.serverOfMaster().is(Mode.LEADER) != atLeader) {
            Member server = meter.serverOfMaster();
            if (flavor == Flavor.QUORATE) {
                Ensemble.handOverTo(atLeader ? server : ensemble.followers().getFirst());
            } else {
                server.stop();
                server.start(flavor);
            }
            ensemble.awaitServing();
        }
    }

    /// The leader is last.
    private static void restartAll(CostMeter meter, Flavor flavor) {
        var order = new ArrayList<>(meter.ensemble().followers());
        order.add(meter.ensemble().leader());
        for (Member member : order) {
            member.stop();
            member.start(flavor);
            meter.ensemble().awaitServing();
            meter.running().awaitProgress();
        }
    }
}
