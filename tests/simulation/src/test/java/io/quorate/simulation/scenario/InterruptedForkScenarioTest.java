package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.Event;
import io.quorate.replica.GuardSettings;
import io.quorate.simulation.operator.Site.Advice;
import io.quorate.simulation.operator.Software;
import io.quorate.simulation.world.Membership;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The power fails in each disk operation with which a server adopts or leaves a fork. The same quorum must finish.
final class InterruptedForkScenarioTest {

    /// The long check tries every operation.
    private static final int STRIDE = Boolean.getBoolean("tests.long") ? 1 : 13;

    /// @param slip leaves `victim` stopped
    private static void interrupt(int victim, Consumer<ForkedEnsemble> slip, Set<Integer> writes, int... quorum) {
        boolean isReached = true;
        for (int operation = 1; isReached; operation += STRIDE) {
            ForkedEnsemble ensemble = new ForkedEnsemble(operation % 2 == 0).begun();
            slip.accept(ensemble);
            IntStream.of(quorum).filter(server -> server != victim).forEach(ensemble::start);
            isReached = ensemble.site.startAndCutPowerIn(victim, operation);
            assertThat(isReached || operation > 10)
                    .as("a server that joins uses its disk")
                    .isTrue();
            ensemble.assertServe(writes, quorum);
        }
    }

    @Test
    void aRestoreIsDiscarded() {
        interrupt(
                1,
                ensemble -> {
                    ensemble.fill(ensemble.site.backUp(3), 1);
                    ensemble.write(3, 2);
                },
                Set.of(1, 2),
                1,
                2,
                3);
    }

    /// ZooKeeper does not raise its epoch for a learner that comes late, and a Quorate leader would step down.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDiscardedRestoreCausesNoElection(boolean amongZooKeepers) {
        boolean isReached = true;
        for (int operation = 1; isReached; operation += STRIDE) {
            ForkedEnsemble ensemble = new ForkedEnsemble(false);
            (amongZooKeepers ? ensemble.begunByZooKeeper() : ensemble.begun()).fill(ensemble.site.backUp(3), 1);
            ensemble.site.install(1, Software.QUORATE);
            long epoch = ensemble.epoch(3);
            isReached = ensemble.site.startAndCutPowerIn(1, operation);

            ensemble.assertServe(Set.of(1), 1, 2, 3);

            assertThat(ensemble.epoch(3)).as("after operation %d", operation).isEqualTo(epoch);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aForkElectsAnotherServer(int victim) {
        interrupt(
                victim,
                ensemble -> {
                    ensemble.runAlone(1);
                    ensemble.write(3, 2);
                    ensemble.stop(2, 3);
                },
                Set.of(1, 2),
                1,
                2);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void oneServerGrows(int victim) {
        interrupt(
                victim,
                ensemble -> {
                    ensemble.empty(1, 2, 3);
                    ensemble.runAlone(1, 2);
                },
                Set.of(2),
                1,
                2);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aShrunkEnsembleGrows(int victim) {
        interrupt(
                victim,
                ensemble -> {
                    ensemble.stop(2, 3);
                    ensemble.runAlone(1, 2);
                },
                Set.of(1, 2),
                1,
                2);
    }

    @Test
    void aForkThatFailsAsLeaderDoesNotGiveUpItsWrites() {
        boolean isReached = true;
        int waits = 0;
        for (int operation = 1; isReached; operation += STRIDE) {
            ForkedEnsemble ensemble = new ForkedEnsemble(operation % 2 == 0).begun();
            ensemble.stop(2, 3);
            ensemble.runAlone(1, 2);
            ensemble.start(2);
            isReached = ensemble.site.startAndCutPowerIn(1, operation);
            ensemble.serve(2, 3);
            if (!Set.of(1, 2).equals(ensemble.site.read(2))) {
                waits++;
                ensemble.assertWait(1);
                assertThat(ensemble.site.adviceOf(1)).isEqualTo(new Advice.Rejoin(List.of(1)));
                ensemble.empty(2, 3);
            }
            ensemble.assertServe(Set.of(1, 2), 1, 2, 3);
        }
        assertThat(waits).isPositive();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aRestoreIsElected(int victim) {
        interrupt(
                victim,
                ensemble -> {
                    ensemble.fill(ensemble.site.backUp(3), 1, 2, 3);
                },
                Set.of(1),
                1,
                2);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aRecoveryIsElected(int victim) {
        interrupt(
                victim,
                ensemble -> {
                    ensemble.stop(2, 3);
                    ensemble.recover(1, true);
                },
                Set.of(1),
                1,
                2);
    }

    /// I-EPOCH-PROMISE: the records of a snapshot's epochs come after it. Without them, the learner cannot show that
    /// it has the writes of its idle leader. That is a reason for another snapshot, but not for lower epochs.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLearnerThatHasOnlyTheSnapshotOfAnOnlyVoterKeepsItsEpochs(boolean losesPower) {
        Scenario scenario = Scenario.of(1, settings -> {
                    settings.membership = new Membership(true, 1, 0, false, 0);
                    settings.guards = new GuardSettings(true, 0);
                })
                .start(1);
        ScriptedClient writer = scenario.client(1);
        writer.create("/before");
        writer.closeSession();
        scenario.restart(1);
        scenario.client(1).closeSession();
        scenario.dropFirst(2, Match.receives(PeerMessage.NewLeader.class));
        Match.Latch installed = scenario.watch(2, Match.handles(Event.SnapshotInstalled.class));
        scenario.launch(2);
        scenario.until("server 2 has the snapshot", installed::hasMatched);
        Match.Latch takesAnother = scenario.watch(2, Match.receives(PeerMessage.Snap.class));

        if (losesPower) {
            scenario.restart(2);
        } else {
            scenario.isolate(2);
            scenario.awaitLooking(2);
            scenario.heal();
            scenario.awaitServing(2);
        }

        assertThat(takesAnother.hasMatched()).isTrue();
        scenario.assertConvergesWith("/before");
    }
}
