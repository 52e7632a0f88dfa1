package io.quorate.acceptance.scripts;

import static io.quorate.acceptance.harness.Flavor.APACHE;
import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Flood;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Variants;
import io.quorate.harness.Command.Outcome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// `quorate doctor` on servers of both flavors, running and dead.
final class DoctorCommandTest extends OnTestbed {
    /// Overrides the tests' unlimited `maxClientCnxns`, which the doctor would report.
    private static final Map<String, String> SETTINGS = Map.of("snapCount", "1000", "maxClientCnxns", "60");

    private Outcome doctor(Object... arguments) {
        return testbed.quorate("doctor", arguments);
    }

    private Ensemble three(Flavor flavor) {
        return testbed.ensemble(3, flavor, SETTINGS);
    }

    private static Ensemble filled(Ensemble ensemble) throws Exception {
        ensemble.start();
        Flood.createThrough(ensemble.members(), "/flood", 1500);
        return ensemble;
    }

    @ParameterizedTest
    @MethodSource("flavors")
    void aHealthyEnsembleHasNothingWrongAndIsNotRepairedWhileItRuns(Flavor flavor) throws Exception {
        Ensemble ensemble = filled(three(flavor));
        List<Path> configs = ensemble.members().stream().map(Member::config).toList();
        // On a busy machine requests may take long, and that is a warning.
        assertThat(doctor(configs, "--server", ensemble.connectString()).out())
                .contains(flavor == APACHE ? "leader, 3.10.0" : "leader, 3.9.6")
                .contains("is at work in it")
                .doesNotContain("ERROR");

        Member one = ensemble.member(1);
        Files.writeString(one.versionTwo().resolve("snapshot.1"), "");
        Outcome repair = doctor(one.config(), "--repair", "--yes");
        assertThat(repair.exitCode()).isEqualTo(1);
        assertThat(repair.out()).contains("snapshot.1").contains("is at work in the directory. Stop it first.");
        assertThat(one.versionTwo().resolve("snapshot.1")).exists();
    }

    static List<Flavor> flavors() {
        return Variants.of(List.of(QUORATE), List.of(APACHE));
    }

    @ParameterizedTest
    @MethodSource("flavors")
    @Tag("long")
    void filesAfterACrashAreHealthy(Flavor flavor) throws Exception {
        Ensemble ensemble = three(flavor);
        Member leader = ensemble.member(3);
        List<Member> crashing = Variants.of(List.of(leader), ensemble.allExcept(leader));
        crashing.forEach(Member::asProcess);
        filled(ensemble.startLedBy(3));
        ensemble.killAll();
        for (Member member : crashing) {
            assertThat(doctor(member.config()).succeeded())
                    .contains("a start would find ")
                    .contains("Nothing is wrong");
        }
    }

    @Test
    void aServerThatStopsAtATornHeaderStartsAfterTheRepair() throws Exception {
        Ensemble ensemble =
                testbed.ensemble(List.of(APACHE), SETTINGS).asProcesses().start();
        Member alone = ensemble.member(1);
        Flood.createThrough(ensemble.members(), "/flood", 20);
        alone.stop();
        Path torn = alone.versionTwo().resolve("log.ffff");
        byte[] _ = Files.readAllBytes(Files.write(torn, new byte[] {'Z', 'K', 'L', 'G', 0, 0}));
        alone.start();
        assertThat(alone.awaitServingOrExit()).isEmpty();

        assertThat(doctor(alone.config(), "--repair", "--yes").succeeded())
                .contains("Move " + torn + " into a directory doctor-<time> beside it.")
                .contains("Afterwards:");
        assertThat(torn).doesNotExist();
        alone.start();
        var _ = alone.awaitServing();
        try (StockClient client = StockClient.connect(ensemble)) {
            assertThat(client.zk().getChildren("/flood", false)).hasSize(19);
        }
    }

    @Test
    void whatIsMissingAndDamagedIsNamedAndLeftAlone() throws Exception {
        Ensemble ensemble = testbed.ensemble(List.of(QUORATE), SETTINGS).start();
        Member alone = ensemble.member(1);
        Flood.createThrough(ensemble.members(), "/flood", 20);
        alone.stop();
        Files.delete(alone.versionTwo().resolve("snapshot.0"));
        Outcome outcome = doctor(alone.config(), "--repair", "--yes");
        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(outcome.out())
                .contains("There is a log and no snapshot")
                .contains("A server would not start on these files")
                .contains("There is nothing that --repair can safely do.");
    }

    @Test
    void invalidArgumentsAreRejected() {
        assertThat(doctor("--repair", "--json").exitCode()).isEqualTo(2);
        assertThat(doctor("nowhere.cfg").err()).isEqualTo("nowhere.cfg is not a file.\n");
        assertThat(doctor("--server", "127.0.0.1:x").exitCode()).isEqualTo(2);
    }
}
