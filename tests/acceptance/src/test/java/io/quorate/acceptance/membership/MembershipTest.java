package io.quorate.acceptance.membership;

import static io.quorate.acceptance.harness.Flavor.APACHE;
import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static io.quorate.acceptance.harness.KeeperAssertions.assertFails;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Agreement;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Variants;
import io.quorate.acceptance.load.Writers;
import io.quorate.harness.Eventually;
import io.quorate.harness.Mode;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Servers join and leave a running ensemble, with Quorate only and mixed with ZooKeeper in every role.
final class MembershipTest extends OnTestbed {
    private static final Map<String, String> RECONFIGURABLE =
            Map.of("reconfigEnabled", "true", "standaloneEnabled", "false", "skipACL", "yes");

    static List<Arguments> oddAndEvenServers() {
        return Variants.of(
                List.of(Arguments.of(QUORATE, QUORATE)),
                List.of(Arguments.of(QUORATE, APACHE), Arguments.of(APACHE, QUORATE)));
    }

    @ParameterizedTest
    @MethodSource("oddAndEvenServers")
    void growsFromOneToFiveAndShrinksToThree(Flavor odd, Flavor even) throws Exception {
        List<Flavor> flavors = List.of(odd, even, odd, even, odd);
        Ensemble ensemble = testbed.ensemble(new Ensemble.Plan(flavors, 1, Set.of()), RECONFIGURABLE);
        ensemble.member(1).start();
        ensemble.awaitServing();
        try (Writers writers = new Writers(ensemble, 2)) {
            for (int id = 2; id <= 5; id++) {
                Member joiner = ensemble.member(id);
                joiner.start();
                Mode _ = joiner.awaitServing();
                reconfigure(ensemble.member(1), joiner.specification("participant"), null);
                writers.awaitProgress();
            }
            write(ensemble.member(5), "/joined");
            Agreement.awaitOnAllServers(ensemble, "/joined");
            // Removes server 1, which has been the leader so far.
            reconfigure(ensemble.member(3), null, "1,2");
            Ensemble.leaderAmong(ensemble.members().subList(2, 5));
            ensemble.member(1).stop();
            ensemble.member(2).stop();
            ensemble.awaitServing();
            writers.awaitProgress();
            assertThat(writers.pauseAndVerify(ensemble).znodes()).containsKey("/joined");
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
    @MethodSource(Variants.FLAVOR_PAIRS)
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

    /// ZooKeeper reopens its election port after a reconfiguration, and then sends no notification.
    @Test
    @Tag("long")
    void aStopAfterAReconfigurationDoesNotWaitForZooKeeper() throws Exception {
        List<Flavor> flavors = List.of(APACHE, APACHE, QUORATE);
        Ensemble ensemble = testbed.ensemble(new Ensemble.Plan(flavors, 2, Set.of()), RECONFIGURABLE);
        IntStream.rangeClosed(1, 2).forEach(id -> ensemble.member(id).start());
        ensemble.awaitServing();
        Member joiner = ensemble.member(3).asProcess();
        joiner.start();
        Mode _ = joiner.awaitServing();
        reconfigure(ensemble.member(1), joiner.specification("participant"), null);
        Eventually.holds("an election port closes", () -> joiner.logAfter(0).contains("Lost the election connection"));
        Eventually.passes("a write at the new voter", () -> write(joiner, "/joined"));

        joiner.stop();

        assertThat(joiner.logAfter(0)).contains("Asked to stop").doesNotContain("Waiting to stop");
    }

    @Test
    void observersAreNoPartOfAQuorum() throws Exception {
        for (List<Flavor> flavors : Variants.of(
                List.of(List.of(QUORATE, QUORATE, QUORATE, APACHE, QUORATE)),
                List.of(List.of(APACHE, APACHE, QUORATE, QUORATE, APACHE)))) {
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

    static List<Flavor> refusingServers() {
        return Variants.of(List.of(QUORATE), List.of(APACHE));
    }

    @ParameterizedTest
    @MethodSource("refusingServers")
    void refusesWhatApacheRefuses(Flavor flavor) {
        Ensemble ensemble =
                testbed.ensemble(new Ensemble.Plan(Collections.nCopies(5, flavor), 3, Set.of()), RECONFIGURABLE);
        IntStream.rangeClosed(1, 3).forEach(id -> ensemble.member(id).start());
        ensemble.awaitServing();
        String four = ensemble.member(4).specification("participant");
        String five = ensemble.member(5).specification("participant");
        String twoAddresses = four.replace("=", "=127.0.0.2:1:2|");
        ZooKeeperAdmin admin = testbed.connect(ensemble.member(1)).admin();

        assertFails(Code.NEWCONFIGNOQUORUM, () -> admin.reconfigure(four + "," + five, "1,2", null, -1, null));
        assertFails(Code.BADVERSION, () -> admin.reconfigure(null, "3", null, 77, null));
        assertFails(Code.BADARGUMENTS, () -> admin.reconfigure("server.4=nonsense", null, null, -1, null));
        assertFails(Code.BADARGUMENTS, () -> admin.reconfigure(null, "1,2,3", null, -1, null));
        assertFails(Code.BADARGUMENTS, () -> admin.reconfigure(null, null, "tickTime=1", -1, null));
        assertFails(Code.BADARGUMENTS, () -> admin.reconfigure(twoAddresses, null, null, -1, null));
        assertFails(Code.BADARGUMENTS, () -> admin.reconfigure(null, null, twoAddresses, -1, null));
        assertFails(Code.BADARGUMENTS, () -> admin.reconfigure("server.4=h:1:2", null, null, -1, null));
        assertFails(Code.MARSHALLINGERROR, () -> admin.reconfigure("server.x=h:1:2;3", null, null, -1, null));
        assertFails(Code.MARSHALLINGERROR, () -> admin.reconfigure(null, "x", null, -1, null));
        assertFails(Code.MARSHALLINGERROR, () -> admin.reconfigure(null, null, "server.1=h:1:2:observer;3", -1, null));
    }

    // ----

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
