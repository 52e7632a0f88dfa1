package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ErrorCode;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.Effect;
import io.quorate.replica.GuardSettings;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// An election that ZooKeeper would not hold costs no more than its waiting.
final class EarlyElectionScenarioTest {
    private static Scenario started(Scenario scenario) {
        scenario.startAll().world().endRareDelays();
        scenario.pass(1);
        return scenario;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReplacedLeaderTakesBackItsTxnsWithoutLoadingATree(boolean areFirstOfEpoch) {
        Scenario scenario = started(Scenario.withFailover(3, settings -> settings.guards = new GuardSettings(true, 0)));
        int[] followers = scenario.followers();
        int former = areFirstOfEpoch ? followers[0] : scenario.leader();
        ScriptedClient writer = scenario.client(former, 30_000);
        ScriptedClient other = scenario.client(followers[1], 30_000);
        if (areFirstOfEpoch) {
            scenario.faults().handOver(scenario.leader(), former);
            scenario.pass(2);
        }
        assertThat(scenario.leader()).isEqualTo(former);
        Match.Latch loads = scenario.watch(former, it -> it instanceof Effect.TruncateLog log && log.result() == null);

        scenario.drop(former, Match.sends(PeerMessage.Proposal.class));
        ScriptedClient.Pending write = writer.createAsync("/resent");
        scenario.passMillis(50);
        scenario.faults().freeze(former, 1500);
        other.create("/meanwhile");

        assertThat(write.await().error()).isEqualTo(ErrorCode.OK);
        assertThat(scenario.syncModeOf(former)).isEqualTo("trunc");
        assertThat(loads.hasMatched()).isFalse();
        scenario.assertConvergesWith("/resent", "/meanwhile");
    }

    @Test
    void aServerWithHeldClientsGetsTheMissedTxnsAlthoughASnapshotIsSmaller() {
        Scenario scenario = started(Scenario.withFailover(3, settings -> settings.recentTxns = 3));
        int former = scenario.leader();
        ScriptedClient watcher = scenario.client(former, 30_000);
        ScriptedClient writer = scenario.client(scenario.followers()[0], 30_000);
        watcher.create("/large");
        assertThat(watcher.children("/large", true)).isEmpty();

        scenario.faults().freeze(former, 4000);
        for (int i = 0; i < 10; i++) {
            writer.set("/large", "x".repeat(20_000));
        }
        writer.set("/large", "small again");
        scenario.pass(5);

        assertThat(scenario.syncModeOf(former)).isNotEqualTo("snap");
        assertThat(watcher.isConnected()).isTrue();
    }

    /// TCP delivers nothing for a while after an outage of five seconds.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void sevenSecondsWithoutANetworkDisconnectNoLongSession(boolean readOnlyMode) {
        Scenario scenario = started(Scenario.withFailover(3, settings -> settings.readOnlyMode = readOnlyMode));
        List<ScriptedClient> clients = Arrays.stream(scenario.allServers())
                .mapToObj(server -> scenario.client(server, 30_000))
                .toList();
        clients.forEach(client -> client.createEphemeral("/" + client.session()));

        scenario.isolate(1);
        scenario.faults().cut(2, 3);
        scenario.faults().cut(3, 2);
        scenario.pass(7);
        scenario.heal();

        scenario.awaitServing(1, 2, 3);
        assertThat(clients).allMatch(ScriptedClient::isConnected);
    }

    @Test
    void aSlowChangeOfLeaderMakesTheEnsembleWaitLongerNextTime() {
        Scenario scenario = started(Scenario.withFailover(3, _ -> {}));
        int[] followers = scenario.followers();
        for (int server : followers) {
            scenario.onFirst(
                    server,
                    Match.sends(PeerMessage.AckEpoch.class),
                    () -> scenario.faults().freeze(server, 1200));
        }
        scenario.faults().kill(scenario.leader());
        scenario.pass(3);
        int follower = scenario.isLeading(followers[0]) ? followers[1] : followers[0];
        scenario.awaitServing(followers);
        BooleanSupplier hasVoted = scenario.watchAll(Match.votes());

        scenario.faults().freeze(follower, 1500);
        scenario.pass(3);

        assertThat(hasVoted.getAsBoolean()).isFalse();
    }

    @Test
    void aWinnerWithABlockedQuorumPortLetsTheOthersElect() {
        Scenario scenario = started(Scenario.withFailover(3, _ -> {}));
        if (scenario.isLeading(3)) {
            scenario.faults().handOver(3, 2);
            scenario.pass(2);
        }
        int leader = scenario.leader();
        ScriptedClient client = scenario.client(3, 30_000);
        scenario.pass(1);
        scenario.drop(3, Match.emits(Effect.AcceptLearners.class));

        scenario.faults().freeze(leader, 3000);
        scenario.pass(2);

        client.create("/after");
        assertThat(scenario.leader()).isNotEqualTo(3);
    }

    @Test
    void twoWinnersWithBlockedQuorumPortsDoNotWinInTurn() {
        Scenario scenario = started(Scenario.withFailover(3, _ -> {}));
        if (!scenario.isLeading(1)) {
            scenario.faults().handOver(scenario.leader(), 1);
        }
        scenario.pass(2);
        scenario.drop(2, Match.emits(Effect.AcceptLearners.class));
        scenario.drop(3, Match.emits(Effect.AcceptLearners.class));

        scenario.faults().freeze(1, 1500);
        scenario.pass(15);

        scenario.awaitServing(1, 2, 3);
        assertThat(scenario.leader()).isOne();
    }

    @Test
    void slowDisksMakeTheEnsembleWaitLongerForItsLeader() {
        Scenario scenario = started(Scenario.withFailover(3, settings -> settings.flushMicros = 100_000));
        int leader = scenario.leader();
        ScriptedClient client = scenario.client(scenario.followers()[0], 30_000);
        List.of("/a", "/b", "/c").forEach(client::create);
        scenario.pass(1);
        BooleanSupplier hasVoted = scenario.watchAll(Match.votes());

        scenario.faults().freeze(leader, 1500);
        scenario.pass(3);

        assertThat(hasVoted.getAsBoolean()).isFalse();
        scenario.faults().freeze(leader, 60_000);
        assertThat(scenario.millisOf(() -> client.create("/after"))).isLessThan(9000);
    }
}
