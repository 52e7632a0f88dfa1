package io.quorate.acceptance.migration;

import static io.quorate.acceptance.harness.Flavor.APACHE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.load.Writers;
import io.quorate.harness.Command.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `quorate migrate` on running ZooKeeper servers.
final class MigrateCommandTest extends OnTestbed {
    private Path plan(Ensemble ensemble) throws IOException {
        PlanCommands commands = testbed.closing(new PlanCommands(ensemble, testbed.directory()));
        return commands.plan(testbed.directory().resolve("plan"));
    }

    private Outcome migrate(Object... arguments) {
        return testbed.script("quorate", "migrate", "--settle", "1", arguments)
                .with("ZK_SERVER_HEAP", "192")
                .with("JMXDISABLE", "true")
                .run();
    }

    private static boolean isQuorate(Member member) throws IOException {
        return member.ask("srvr").contains("quorate");
    }

    @Test
    @Tag("long")
    void allServersAreReplacedAndComeBackWhileAClientGoesOn() throws Exception {
        Ensemble ensemble = testbed.ensemble(APACHE).start();
        Path plan = plan(ensemble);
        try (var writing = new Writers(ensemble.connectString(), 2, Writers.PAUSE, 18_000)) {
            Member leader = ensemble.leader();

            String forth = migrate(plan, "--yes").succeeded();
            assertThat(forth).endsWith("Done: all 3 servers are Quorate.\n").contains("  its tree was ");
            assertThat(forth.indexOf("server " + leader.id() + " (")).isGreaterThan(forth.indexOf("Step 3 of 3"));
            for (Member member : ensemble.members()) {
                assertThat(isQuorate(member)).isTrue();
            }
            writing.awaitProgress();
            assertThat(migrate(plan).succeeded()).endsWith("There is nothing to do.\n");

            assertThat(migrate(plan, "--back", "--yes").succeeded())
                    .endsWith("Done: all 3 servers are Apache ZooKeeper.\n");
            writing.awaitProgress();
            writing.pauseAndVerify(ensemble);
        }
        assertThat(Path.of(plan + ".state")).doesNotExist();
    }

    @Test
    @Tag("long")
    void itStopsWhenAServerDoesNotStartAndRollsBack() throws Exception {
        Ensemble ensemble = testbed.ensemble(APACHE).start();
        Path plan = plan(ensemble);
        assertThat(migrate(plan, "--check").succeeded())
                .doesNotContain("Nobody has looked")
                .endsWith("Ready.\n");
        assertThat(migrate(plan, "--dry-run").succeeded())
                .contains("server 1 (")
                .contains("  stop:  bash ");
        assertThat(isQuorate(ensemble.member(1))).isFalse();

        // The second server fails to start.
        int second = ensemble.followers().get(1).id();
        String start = Files.readString(plan) + "server." + second + ".quorate.start=";
        Files.writeString(plan, start + "false");
        Outcome stopped = migrate(plan, "--yes");
        assertThat(stopped.exitCode()).isEqualTo(1);
        String said = stopped.out().replace('\n', ' ');
        assertThat(said)
                // First among ZooKeeper's servers, then in a mixed ensemble.
                .containsPattern("can it stop\\? Yes.*Step 2 of 3.*can it stop\\? Yes")
                .contains("To go back: stop it")
                .doesNotContain("Step 3 of 3");
        assertThat(ensemble.running()).hasSize(2);

        // Now its command succeeds, but starts nothing. No other step of this run has to wait.
        Files.writeString(plan, start + "true");
        Outcome silent = migrate(plan, "--yes", "--patience", "1");
        assertThat(silent.exitCode()).isEqualTo(1);
        assertThat(silent.out().replace('\n', ' '))
                .contains("Stopped: server " + second + " ", "was started and does not serve after 1 s");

        String back = migrate(plan, "--back", "--yes").succeeded();
        assertThat(back)
                .contains("server " + second + " (")
                .contains("was being replaced when this command ended")
                .endsWith("Done: all 3 servers are Apache ZooKeeper.\n");
        assertThat(ensemble.running()).hasSize(3);
    }

    @Test
    void nothingIsTouchedIfAConfigurationIsNotSupportedOrAServerIsAway() throws Exception {
        Ensemble ensemble = testbed.ensemble(APACHE).start();
        Path plan = plan(ensemble);
        Path config = ensemble.member(2).config();
        String supported = Files.readString(config);
        Files.writeString(config, supported + "sslQuorum=true\n");
        Outcome refused = migrate(plan, "--yes");
        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.out().replaceAll("\\s+", " "))
                .contains(
                        "A server of Quorate would not start: sslQuorum=true requires TLS: expected ssl.quorum.keyStore.location")
                .endsWith("Not ready: correct the errors first. Nothing was changed. ");
        assertThat(ensemble.running()).hasSize(3);

        Files.writeString(config, supported);
        ensemble.followers().getFirst().stop();
        Outcome away = migrate(plan, "--yes");
        assertThat(away.exitCode()).isEqualTo(1);
        assertThat(away.out()).contains("It does not answer", "Nothing was changed.");
    }

    @Test
    @Tag("long")
    void serversOfThisMachineAreFoundByTheirConfigurations() throws Exception {
        Ensemble ensemble = testbed.ensemble(2, APACHE, Map.of()).asProcesses().start();
        List<Path> configs = ensemble.members().stream().map(Member::config).toList();
        try {
            assertThat(migrate("--local", "--yes", configs).succeeded()).endsWith("Done: all 2 servers are Quorate.\n");
            assertThat(migrate("--local", "--back", "--yes", "--apache", testbed.directory(), configs)
                            .out())
                    .contains("Give --apache the directory", "Nothing was changed.");
            for (Member member : ensemble.members()) {
                assertThat(isQuorate(member)).isTrue();
            }
        } finally {
            for (Member member : ensemble.members()) {
                Outcome _ =
                        testbed.script("zkServer.sh", "stop", member.config()).run();
            }
        }
    }

    @Test
    @Tag("long")
    void whatTheNewProcessWouldLoseIsAnError() throws Exception {
        Ensemble alone = testbed.ensemble(1, APACHE, Map.of()).asProcesses();
        Member server = alone.member(1);
        server.setProperty("zookeeper.DigestAuthenticationProvider.superDigest", "super:secret");
        alone.start();
        String usual = Files.readString(server.config());
        Files.writeString(server.config(), usual + "dataLogDir=data\n");

        assertThat(migrate("--local", "--yes", server.config()).out())
                .containsIgnoringWhitespaces(
                        "would not get: -Dzookeeper.DigestAuthenticationProvider.superDigest",
                        "dataLogDir=data is a relative path",
                        "2 errors",
                        "Nothing was changed.")
                .doesNotContain("super:secret");
    }

    @Test
    @Tag("long")
    void theWayBackDoesNotDropTheLoginOfAHardenedServer() throws Exception {
        Ensemble alone =
                testbed.ensemble(1, Map.of("hardened", "true")).asProcesses().start();

        assertThat(migrate("--local", "--back", "--check", alone.member(1).config())
                        .out())
                .containsIgnoringWhitespaces("Apache's servers ignore hardened=true");
    }

    @Test
    @Tag("long")
    void theWayBackDoesNotDropTheServersSecretOrTheirData() throws Exception {
        Path config =
                testbed.ensemble(1, Map.of()).asProcesses().start().member(1).config();
        Path secret = Files.writeString(config.resolveSibling("secret"), "sixteen characters or more");
        Files.writeString(
                config,
                Files.readString(config) + "dataLogDir=${configDir}/data\nquorum.auth.secretPath=" + secret + "\n");

        assertThat(migrate("--local", "--back", "--check", config).out())
                .containsIgnoringWhitespaces(
                        "Apache's servers ignore quorum.auth.secretPath", "would start without the data in dataLogDir");
    }
}
