package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// A snapshot transfer takes a minute, while `initLimit` and `syncLimit` are ten seconds. The limits apply to
/// silence, not to the whole transfer.
final class LowBandwidthScenarioTest {
    private static final String LARGE = "x".repeat(60_000);

    private final Scenario scenario = Scenario.of(3, settings -> {
        settings.bytesPerSecond = 2000;
        settings.initLimitTicks = 5;
        settings.recentTxns = 2; // so that leaders send snapshots
    });

    private ScriptedClient writer(int server) {
        ScriptedClient client = scenario.client(server);
        client.create("/large1");
        client.create("/large2");
        return client;
    }

    @Test
    void aServerJoinsHoweverLongItsStateTakes() {
        scenario.start(1, 2);
        ScriptedClient client = writer(scenario.awaitLeader(1, 2));
        client.set("/large1", LARGE);
        client.set("/large2", LARGE);

        scenario.start(3);
        assertThat(scenario.syncModeOf(3)).isEqualTo("snap");
        assertThat(scenario.world().counters().get("synchronization SNAP")).isEqualTo(1);
        scenario.assertConvergesWith("/large1", "/large2");
    }

    @Test
    void anInterruptedSnapshotIsResumedAndFollowedByADiff() {
        int leader = beginTransfer();
        for (int i = 1; i <= 2; i++) {
            scenario.client(leader).create("/meanwhile" + i);
            scenario.faults().breakLinks(3, leader, 0);
            scenario.pass(10);
        }
        scenario.awaitServing(3);

        assertThat(scenario.world().counters().get("synchronization resumed SNAP+DIFF"))
                .isEqualTo(1);
        scenario.assertConvergesWith("/large1", "/meanwhile1", "/meanwhile2");
    }

    @Test
    void aLeaderKeepsNoStateForAServerThatStaysAway() {
        int leader = beginTransfer();
        scenario.isolate(3);
        scenario.faults().breakLinks(3, leader, 0);
        scenario.pass(200);
        scenario.heal();
        scenario.awaitServing(3);

        assertThat(scenario.world().counters().get("synchronization SNAP")).isEqualTo(1);
        scenario.assertConverges();
    }

    /// @return the leader, which has been sending a snapshot to server 3 for a few seconds
    private int beginTransfer() {
        scenario.start(1, 2);
        int leader = scenario.awaitLeader(1, 2);
        ScriptedClient client = writer(leader);
        client.set("/large1", LARGE);
        client.set("/large2", LARGE);
        scenario.launch(3);
        scenario.until("it receives a snapshot", () -> scenario.syncModeOf(3).equals("snap"));
        scenario.pass(5);
        return leader;
    }

    @Test
    void aFollowerStaysConnectedDuringALargeTxn() {
        scenario.startAll();
        int leader = scenario.leader();
        ScriptedClient client = writer(leader);
        client.set("/large1", LARGE);
        scenario.awaitServing(1, 2, 3);
        assertThat(scenario.leader()).isEqualTo(leader);
        assertThat(scenario.world().counters().get("role following - broadcast -> looking"))
                .isZero();
        scenario.assertConverges();
    }

    /// One of the two up-to-date servers is down, so the third must load a snapshot before there is a quorum.
    @Test
    void aNewLeaderWaitsForAQuorumThatHasToLoad() {
        scenario.startAll();
        ScriptedClient client = writer(scenario.leader());
        scenario.crash(3);
        client.connectTo(scenario.awaitLeader(1, 2));
        client.set("/large1", LARGE);
        client.set("/large2", LARGE);
        scenario.crash(1, 2);

        scenario.start(1, 3);
        scenario.assertConvergesWith("/large1", "/large2");
    }

    @Test
    void aLearnerThatStallsDuringATransferIsDropped() {
        scenario.start(1, 2);
        ScriptedClient client = writer(scenario.awaitLeader(1, 2));
        client.set("/large1", LARGE);
        scenario.launch(3);
        scenario.until("it receives a snapshot", () -> scenario.syncModeOf(3).equals("snap"));
        scenario.pass(5);
        scenario.faults().freeze(3, 600_000);
        scenario.pass(60);
        assertThat(scenario.status(scenario.leader()).learners().connected()).isEqualTo(1);
        client.set("/large2", "small");
        scenario.assertConverges();
    }
}
