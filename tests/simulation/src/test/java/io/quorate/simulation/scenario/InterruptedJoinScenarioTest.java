package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.peer.PeerMessage;
import io.quorate.simulation.operator.Software;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The power fails in each disk operation with which a server begins or takes a new history.
final class InterruptedJoinScenarioTest {

    /// The long check tries every operation.
    private static final int STRIDE = Boolean.getBoolean("tests.long") ? 1 : 13;

    /// @param slip leaves `victim` stopped
    private static void interrupt(int victim, Consumer<ScriptedOperator> slip, Set<Integer> writes, int... quorum) {
        boolean isReached = true;
        for (int operation = 1; isReached; operation += STRIDE) {
            ScriptedOperator ensemble = new ScriptedOperator(operation % 2 == 0).begun();
            slip.accept(ensemble);
            IntStream.of(quorum).filter(server -> server != victim).forEach(ensemble::start);
            isReached = ensemble.site.startAndCutPowerIn(victim, operation);
            assertThat(isReached || operation > 10)
                    .as("a server that joins uses its disk")
                    .isTrue();
            // A learner may wait for the failed leader for initLimit.
            ensemble.start(quorum);
            ensemble.site.holdsWithin(30_000, () -> IntStream.of(quorum).allMatch(ensemble.site::serves));
            ensemble.assertServe(writes, quorum);
        }
    }

    /// ZooKeeper does not raise its epoch for a learner that comes late, and a Quorate leader would step down.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aServerThatRejoinsCausesNoElection(boolean amongZooKeepers) {
        boolean isReached = true;
        for (int operation = 1; isReached; operation += STRIDE) {
            ScriptedOperator ensemble = new ScriptedOperator(false);
            (amongZooKeepers ? ensemble.begunByZooKeeper() : ensemble.begun()).fill(ensemble.site.backUp(3), 1);
            ensemble.site.install(1, Software.QUORATE);
            long epoch = ensemble.epoch(3);
            ensemble.site.scenario().drop(1, Match.receives(PeerMessage.LeaderInfo.class));
            ensemble.rejoin(1);
            ensemble.site.scenario().passMillis(500);
            ensemble.stop(1);
            ensemble.site.scenario().clearRules();
            isReached = ensemble.site.startAndCutPowerIn(1, operation);

            ensemble.assertServe(Set.of(1), 1, 2, 3);

            assertThat(ensemble.epoch(3)).as("after operation %d", operation).isEqualTo(epoch);
            assertThat(ensemble.keptOn(1)).contains(1);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void oneServerGrows(int victim) {
        interrupt(
                victim,
                ensemble -> {
                    ensemble.empty(1, 2, 3);
                    ensemble.runAlone(1, 2);
                },
                Set.of(2),
                1,
                2,
                3);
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
}
