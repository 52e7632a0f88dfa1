package io.quorate.acceptance;

import static io.quorate.acceptance.harness.Flavor.APACHE;
import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.acceptance.harness.Variants;
import io.quorate.harness.Eventually;
import io.quorate.harness.Mode;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Servers join and leave a running ensemble, with Quorate only and mixed with ZooKeeper in every role.
final class MembershipTest {
    private static final Map<String, String> RECONFIGURABLE =
            Map.of("reconfigEnabled", "true", "standaloneEnabled", "false", "skipACL", "yes");

    @RegisterExtension
    final Testbed testbed = new Testbed();

    static List<Arguments> oddAndEvenServers() {
        return Variants.of(
                List.of(Arguments.of(Flavor.QUORATE, Flavor.QUORATE), Arguments.of(Flavor.QUORATE, Flavor.APACHE)),
                List.of(Arguments.of(Flavor.APACHE, Flavor.QUORATE)));
    }

    @ParameterizedTest
    @MethodSource("oddAndEvenServers")
    void growsFromOneToFiveAndShrinksToThree(Flavor odd, Flavor even) throws Exception {
        List<Flavor> flavors = List.of(odd, even, odd, even, odd);
        Ensemble ensemble = testbed.ensemble(new Ensemble.Plan(flavors, 1, Set.of()), RECONFIGURABLE);
        ensemble.member(1).start();
        ensemble.awaitServing();
        try (Workload workload = new Workload(ensemble, 2, new Workload.Pace(60_000, Duration.ofMillis(15)))) {
            for (int id = 2; id <= 5; id++) {
                Member joiner = ensemble.member(id);
                joiner.start();
                Mode _ = joiner.awaitServing();
                reconfigure(ensemble.member(1), joiner.specification("participant"), null);
                workload.awaitProgress();
            }
            write(ensemble.member(5), "/joined");
            Agreement.awaitOnAllServers(ensemble, "/joined");
            // Removes server 1, which has been the leader so far.
            reconfigure(ensemble.member(3), null, "1,2");
            Ensemble.leaderAmong(ensemble.members().subList(2, 5));
            ensemble.member(1).stop();
            ensemble.member(2).stop();
            ensemble.awaitServing();
            workload.awaitProgress();
            workload.pause();
            TreeImage image = Agreement.assertSameTrees(ensemble);
            workload.verify(image);
            assertThat(image.znodes()).containsKey("/joined");
        }
        if (!flavors.contains(APACHE)) {
            restartFromFiles(ensemble, false);
        }
        restartFromFiles(ensemble, true);
    }

    /// Restarts each server from the configuration files that it wrote.
    ///
    /// @param swapped whether each server restarts as the other flavor
    private static void restartFromFiles(Ensemble ensemble, boolean swapped) throws Exception {
        ensemble.stop();
        for (int id = 3; id <= 5; id++) {
            Member member = ensemble.member(id);
            member.start((member.flavor() == QUORATE) == swapped ? APACHE : QUORATE);
        }
        ensemble.awaitServing();
        for (Member member : ensemble.running()) {
            assertThat(member.ask("conf"))
                    .contains("server.3=", "server.4=", "server.5=")
                    .doesNotContain("server.1=", "server.2=");
        }
        Agreement.awaitOnAllServers(ensemble, "/joined");
    }

    @ParameterizedTest
    @CsvSource({"QUORATE, QUORATE", "QUORATE, APACHE", "APACHE, QUORATE"})
    void anObserverJoinsAndIsPromotedAndDemoted(Flavor voter, Flavor observer) throws Exception {
        List<Flavor> flavors = List.of(voter, voter, voter, observer);
        Ensemble ensemble = testbed.ensemble(new Ensemble.Plan(flavors, 3, Set.of(4)), RECONFIGURABLE);
        IntStream.rangeClosed(1, 3).forEach(id -> ensemble.member(id).start());
        ensemble.awaitServing();
        Member fourth = ensemble.member(4);
        fourth.start();
        Mode _ = fourth.awaitServing();
        reconfigure(ensemble.member(1), fourth.specification("observer"), null);
        fourth.awaitMode(Mode.OBSERVER);
        Eventually.passes("a write at the observer", () -> write(fourth, "/at-an-observer"));
        Agreement.awaitOnAllServers(ensemble, "/at-an-observer");
        reconfigure(ensemble.member(2), fourth.specification("participant"), null);
        fourth.awaitMode(Mode.FOLLOWER);
        ensemble.member(1).stop();
        Eventually.passes("a write with three of four voters", () -> write(fourth, "/with-three-of-four"));
        ensemble.member(1).start();
        ensemble.awaitServing();
        reconfigure(ensemble.member(1), fourth.specification("observer"), null);
        fourth.awaitMode(Mode.OBSERVER);
        Agreement.awaitOnAllServers(ensemble, "/with-three-of-four");
    }

    @Test
    void observersAreNoPartOfAQuorum() throws Exception {
        for (List<Flavor> flavors : List.of(
                List.of(QUORATE, QUORATE, QUORATE, APACHE, QUORATE),
                List.of(APACHE, APACHE, QUORATE, QUORATE, APACHE))) {
            try (Ensemble ensemble = testbed.ensemble(new Ensemble.Plan(flavors, 5, Set.of(4, 5)), Map.of())) {
                ensemble.start();
                ensemble.member(4).awaitMode(Mode.OBSERVER);
                ensemble.member(5).awaitMode(Mode.OBSERVER);
                for (Member member : ensemble.members()) {
                    write(member, "/at-" + member.id());
                }
                Agreement.awaitOnAllServers(ensemble, "/at-5");
                ensemble.member(1).stop();
                ensemble.member(2).stop();
                Eventually.holds(
                        "nobody serves",
                        () -> ensemble.running().stream()
                                .allMatch(member -> member.mode().isEmpty()));
                ensemble.member(2).start();
                ensemble.awaitServing();
                Agreement.awaitOnAllServers(ensemble, "/at-5");
            }
        }
    }

    @Test
    void groupsAndWeightsDecideInMixedEnsembles() throws Exception {
        Map<String, String> settings = Map.of("group.1", "1:2:3", "group.2", "4", "weight.4", "0");
        Ensemble ensemble = testbed.ensemble(List.of(QUORATE, APACHE, QUORATE, APACHE), settings);
        ensemble.start();
        assertThat(ensemble.leader().id()).as("server 4 has no weight").isLessThan(4);
        write(ensemble.member(4), "/a");
        ensemble.member(4).stop();
        ensemble.member(3).stop();
        ensemble.awaitServing();
        Eventually.passes("a write with two of three voters", () -> write(ensemble.member(1), "/two-of-three"));
        ensemble.member(2).stop();
        Eventually.holds(
                "the last server stops serving", () -> ensemble.member(1).mode().isEmpty());
    }

    @Test
    void refusesWhatApacheRefuses() throws Exception {
        for (Flavor flavor : List.of(APACHE, QUORATE)) {
            try (Ensemble ensemble =
                    testbed.ensemble(new Ensemble.Plan(Collections.nCopies(5, flavor), 3, Set.of()), RECONFIGURABLE)) {
                IntStream.rangeClosed(1, 3).forEach(id -> ensemble.member(id).start());
                ensemble.awaitServing();
                Member four = ensemble.member(4);
                Member five = ensemble.member(5);
                refused(
                        KeeperException.NewConfigNoQuorum.class,
                        ensemble,
                        four.specification("participant") + "," + five.specification("participant"),
                        "1,2",
                        null,
                        -1);
                refused(KeeperException.BadVersionException.class, ensemble, null, "3", null, 77);
                refused(KeeperException.BadArgumentsException.class, ensemble, "server.4=nonsense", null, null, -1);
                refused(KeeperException.BadArgumentsException.class, ensemble, null, "1,2,3", null, -1);
                refused(KeeperException.BadArgumentsException.class, ensemble, null, null, "tickTime=1", -1);
                String twoAddresses = four.specification("participant").replace("=", "=127.0.0.2:1:2|");
                refused(KeeperException.BadArgumentsException.class, ensemble, twoAddresses, null, null, -1);
                refused(KeeperException.BadArgumentsException.class, ensemble, null, null, twoAddresses, -1);
                refused(KeeperException.MarshallingErrorException.class, ensemble, "server.x=h:1:2;3", null, null, -1);
                refused(KeeperException.MarshallingErrorException.class, ensemble, null, "x", null, -1);
                refused(KeeperException.BadArgumentsException.class, ensemble, "server.4=h:1:2", null, null, -1);
                refused(
                        KeeperException.MarshallingErrorException.class,
                        ensemble,
                        null,
                        null,
                        "server.1=h:1:2:observer;3",
                        -1);
            }
        }
    }

    // ----

    private static void refused(
            Class<? extends KeeperException> with,
            Ensemble ensemble,
            @Nullable String joining,
            @Nullable String leaving,
            @Nullable String members,
            long version)
            throws Exception {
        try (StockClient client = StockClient.connect(ensemble.member(1))) {
            assertThatExceptionOfType(with)
                    .as("%s: %s, %s, %s", ensemble.member(1).flavor(), joining, leaving, members)
                    .isThrownBy(() -> client.admin().reconfigure(joining, leaving, members, version, new Stat()));
        }
    }

    /// A reconfiguration can close the connection, for example when the leader hands over, so it is retried.
    private static void reconfigure(Member at, @Nullable String joining, @Nullable String leaving) throws Exception {
        Eventually.passes("reconfigured: " + joining + ", " + leaving, () -> {
            try (StockClient client = StockClient.connect(at)) {
                byte[] config = client.admin().reconfigure(joining, leaving, null, -1, new Stat());
                assertThat(new String(config, UTF_8)).contains("version=");
            }
        });
    }

    private static void write(Member at, String path) throws Exception {
        try {
            StockClient.createThrough(at, path);
        } catch (KeeperException.NodeExistsException e) {
            // An earlier attempt went through after all.
        }
    }
}
