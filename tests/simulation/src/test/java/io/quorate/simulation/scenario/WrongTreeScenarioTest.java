package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.StoredStat;
import io.quorate.replica.Effect;
import io.quorate.replica.Impasse;
import io.quorate.replica.Roster;
import io.quorate.tree.Tree;
import org.junit.jupiter.api.Test;

/// A server whose tree differs from its leader's, and whose leader fails before it has sent a snapshot.
final class WrongTreeScenarioTest {
    private final Scenario scenario = DirectoryState.ensemble(3, 0, 1);

    /// Server 2 has the wrong tree, and would beat server 1 by its id.
    private void noticeTheDifference(boolean isOtherFollowerBehind) {
        scenario.beginWith(DiskCopy.stateWith("/right", StoredStat.ZERO));
        scenario.start(1, 3).start(2);
        scenario.client(3).create("/first");
        scenario.pass(1);
        scenario.crash(2);
        Tree right = scenario.disk(2).tree();
        Roster roster = scenario.disk(2).roster();
        scenario.beginWith(2, DiskCopy.stateWith("/wrong", StoredStat.ZERO).withZxid(right.zxid()));
        new DiskCopy(scenario.machine(2).disk(), scenario.world().setting().storage()).write(roster);
        scenario.start(2);
        if (isOtherFollowerBehind) {
            scenario.crash(1);
        }
        scenario.onFirst(
                2,
                Effect.DigestMismatch.class::isInstance,
                () -> scenario.faults().kill(3));
        new ScriptedClient(scenario, 9, 10_000).startConnecting(3);
        scenario.awaitDown(3);
        scenario.launch(1);
    }

    @Test
    void itElectsAnotherServer() {
        noticeTheDifference(false);

        assertThat(scenario.awaitLeader(1, 2)).isEqualTo(1);

        scenario.launch(3);
        scenario.assertConvergesWith("/right");
    }

    @Test
    void withTheLongestLogItWaitsAndLeadsAfterARestart() {
        var advice = scenario.watch(
                2,
                moment -> moment instanceof Effect.ImpasseChanged(Impasse impasse)
                        && impasse != null
                        && impasse.cause() == Impasse.Cause.WRONG_TREE);
        noticeTheDifference(true);

        scenario.pass(30);

        assertThat(scenario.isServing(1)).isFalse();
        assertThat(advice.hasMatched()).isTrue();
        scenario.restart(2);
        assertThat(scenario.leader()).isEqualTo(2);
    }
}
