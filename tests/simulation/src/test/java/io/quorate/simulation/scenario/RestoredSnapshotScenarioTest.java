package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.Effect;
import io.quorate.replica.GuardSettings;
import io.quorate.tree.Tree;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A snapshot is restored over HTTP on a leader whose epoch has no txn yet, as after the handover that the restore
/// asks for. The checkers do not model a restore. Server 3 leads at first.
final class RestoredSnapshotScenarioTest {
    private static Scenario three(boolean heals) {
        return Scenario.unchecked(3, 1, settings -> settings.guards = new GuardSettings(heals, 0))
                .startAll();
    }

    /// Returns the snapshot, which lacks `/undone`.
    private static Tree write(Scenario scenario, ScriptedClient client) {
        client.create("/kept");
        Tree snapshot = scenario.tree(3);
        client.create("/undone");
        scenario.pass(1);
        return snapshot;
    }

    /// Returns the leader.
    private static int restoreWithoutServerThree(Scenario scenario, Tree snapshot) {
        scenario.crash(3);
        int leader = scenario.awaitLeader(1, 2);
        scenario.awaitServing(1, 2);
        scenario.machine(leader).restore(snapshot);
        scenario.pass(2);
        scenario.awaitServing(1, 2);
        return scenario.leader();
    }

    @Test
    void theNextElectionReportsNoLostWrites() {
        Scenario scenario = three(true);
        int leader = restoreWithoutServerThree(scenario, write(scenario, scenario.client(3)));
        Match.Latch alarm = scenario.watch(3 - leader, Match.emits(Effect.KeepLostWrites.class));

        scenario.crash(leader);
        scenario.start(leader).awaitServing(1, 2);

        assertThat(alarm.hasMatched()).isFalse();
    }

    /// The restore takes two zxids, as it closes a session. So do the txns that only the former leader has logged.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFormerLeaderWithUncommittedTxnsGetsTheRestoredTree(boolean heals) {
        Scenario scenario = three(heals);
        ScriptedClient client = scenario.client(3);
        Tree snapshot = write(scenario, client);
        scenario.drop(3, Match.sends(PeerMessage.Proposal.class));
        client.send(ScriptedClient.createRequest("/uncommitted-1", 0));
        client.send(ScriptedClient.createRequest("/uncommitted-2", 0));
        scenario.passMillis(200);
        scenario.clearRules();
        int leader = restoreWithoutServerThree(scenario, snapshot);

        scenario.start(3);

        assertThat(scenario.tree(3).find("/undone")).isNull();
        assertThat(scenario.tree(3).digest()).isEqualTo(scenario.tree(leader).digest());
    }
}
