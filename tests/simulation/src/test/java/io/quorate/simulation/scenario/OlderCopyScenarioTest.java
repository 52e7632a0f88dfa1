package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ErrorCode;
import io.quorate.model.ServerId;
import io.quorate.replica.Effect;
import io.quorate.replica.GuardSettings;
import io.quorate.replica.Rejoin;
import io.quorate.simulation.world.Membership;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// I-REJOIN: server 1 gets an older copy of its disk, in an ensemble with `reconfigEnabled`.
final class OlderCopyScenarioTest {
    private static Scenario withCopy(int spares) {
        Scenario scenario = Scenario.of(3, settings -> {
            settings.guards = new GuardSettings(true, 0);
            settings.membership = new Membership(true, 0, spares, false, 0);
        });
        scenario.start(1, 2, 3).client(3).create("/copied");
        scenario.pass(2);
        scenario.faults().data().copy(1);
        return scenario;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCopyFromBeforeAReconfigurationDoesNotVote(boolean withConfigFiles) {
        Scenario scenario = withCopy(1);
        scenario.install(4);
        assertThat(scenario.client(3).reconfigureAsync("2", 4).await().error()).isEqualTo(ErrorCode.OK);

        assertElectsNoLeaderWith(scenario, 4, withConfigFiles);
    }

    /// Server 4 becomes a member for server 1 only by the notification that also has the proof.
    @Test
    void theFirstNotificationOfANewVoterRevealsTheCopy() {
        Scenario scenario = withCopy(1);
        scenario.install(4);
        assertThat(scenario.client(3).reconfigureAsync("2", 4).await().error()).isEqualTo(ErrorCode.OK);
        rollBackBehind(scenario, 4, true);

        scenario.launch(1, 4);
        scenario.until(
                "server 1 counts the votes of server 4",
                () -> scenario.isUp(1) && scenario.status(1).config().isVoter(new ServerId(4)));

        assertThat(scenario.status(1).rejoining().reason()).isEqualTo(Rejoin.OUTDATED);
        scenario.assertConvergesWith("/acknowledged");
    }

    /// With the copy's member list, server 2 is in every quorum, so that server 1 could not have lost a write.
    @Test
    void aCopyFromATimeWithTwoVotersDoesNotVoteAmongThree() {
        Scenario scenario = withCopy(0);
        assertThat(scenario.client(2).reconfigureAsync("3").await().error()).isEqualTo(ErrorCode.OK);
        scenario.pass(2);
        scenario.faults().data().copy(1);
        assertThat(scenario.client(2).reconfigureAsync(null, 3).await().error()).isEqualTo(ErrorCode.OK);
        scenario.pass(2);

        assertElectsNoLeaderWith(scenario, 2, true);
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, true"})
    void aCopyDoesNotVoteAfterARecovery(boolean isCopiedAfterIt, boolean withConfigFiles) {
        Scenario scenario = withCopy(0);
        assertThat(scenario.recover(List.of(1, 2))).isEqualTo(3);
        scenario.launch(3);
        scenario.start(1).start(2).pass(2);
        if (isCopiedAfterIt) {
            scenario.faults().data().copy(1);
        }

        assertElectsNoLeaderWith(scenario, 2, withConfigFiles);
    }

    /// The copy is unchanged, so it starts as it did before, and the others reveal it again.
    @Test
    void aCopyIsRevealedAgainIfItsMarkerNeverReachedTheDisk() {
        Scenario scenario = withCopy(0);
        rollBackBehind(scenario, 2, true);
        scenario.start(2, 3);
        Match.Latch admission = scenario.watch(1, Match.emits(Effect.SaveEpochs.class));
        scenario.launch(1);
        scenario.until("server 1 is up", () -> scenario.isUp(1));
        scenario.faults().slowDisk(1, 1_000_000);
        scenario.until("server 1 is admitted", admission::hasMatched);
        scenario.crash(1, 2, 3);
        assertThat(scenario.disk(1).mayVote()).isTrue();
        scenario.faults().repairDisk(1);

        scenario.launch(1, 2);
        scenario.until(
                "server 1 is revealed",
                () -> scenario.isUp(1) && scenario.status(1).rejoining().reason() == Rejoin.OUTDATED);

        scenario.assertConvergesWith("/acknowledged");
    }

    @Test
    void aCopyThatNoServerCanNoticeIsCountedAsSkipped() {
        Scenario scenario = withCopy(0);
        scenario.crash(1);

        scenario.faults().data().rollBack(1);

        assertThat(scenario.machine(1).isRolledBack()).isFalse();
        assertThat(scenario.world().counters().counts())
                .containsEntry("skipped: older copy: a quorum would not know of the loss", 1L);
    }

    /// The witness knows a later state of server 1, but lacks a write that only servers 1 and 3 had.
    private static void rollBackBehind(Scenario scenario, int witness, boolean withConfigFiles) {
        scenario.client(3).create("/witnessed");
        scenario.pass(6);
        scenario.faults().kill(witness);
        scenario.pass(2);
        scenario.client(3).create("/acknowledged");
        for (int server : scenario.others(witness)) {
            scenario.faults().kill(server);
        }
        scenario.faults().data().rollBack(1, withConfigFiles);
        assertThat(scenario.machine(1).isRolledBack()).isTrue();
    }

    private static void assertElectsNoLeaderWith(Scenario scenario, int witness, boolean withConfigFiles) {
        rollBackBehind(scenario, witness, withConfigFiles);

        scenario.launch(1, witness);
        scenario.pass(30);

        assertThat(scenario.isServing(witness)).isFalse();
        scenario.assertConvergesWith("/acknowledged");
    }
}
