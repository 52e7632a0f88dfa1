package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.peer.ServerState;
import io.quorate.zab.quorum.TestConfigs;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The leader's limits on concurrent synchronizations, and its timeouts for learners.
class PeerLimitsTest {
    private TestEnsemble ensemble = new TestEnsemble(3, 7);

    @Test
    void snapshotsOnlySendsEveryLearnerASnapshot() {
        ensemble.peers = with(-1, new SyncLimits(true, 10, 100, 8 << 20, 1));
        ensemble.startServing();
        ensemble.restart(1);
        ensemble.awaitAllServing();
        assertThat(synchronizations())
                .hasSizeGreaterThanOrEqualTo(3)
                .allMatch(sync -> sync.description().contains("snap"));
    }

    @Test
    void snapshotsOnlyKeepsTxnsThatTheLeaderHasNotApplied() {
        LockstepEnsemble lockstep = new LockstepEnsemble(3);
        lockstep.peers = with(-1, new SyncLimits(true, 10, 100, 8 << 20, 1));
        TestClient client = lockstep.beginWithClientAt(1);
        lockstep.stuckDisks.addAll(List.of(1L, 3L));
        client.create();
        lockstep.kill(2);
        lockstep.start(2);
        lockstep.pass(500);
        lockstep.stuckDisks.clear();
        lockstep.passUntilServing(2);

        assertThat(client.acknowledged).hasSize(1);
        assertThat(lockstep.lastSynchronization(2)).startsWith("diff");
    }

    @Test
    void observersAreThrottledButVotersAreNot() {
        ensemble = new TestEnsemble(TestConfigs.withObservers(3, 3), 7);
        ensemble.peers = with(-1, new SyncLimits(true, 1, 100, 8 << 20, 1));
        Stream.of(1L, 2L, 3L).forEach(ensemble::start);
        ensemble.await(() -> ensemble.leader() != null, 20);
        ensemble.start(4);
        ensemble.await(() -> ensemble.server(4).disk.recover().acceptedEpoch() > 0, 20);
        ensemble.stuckDisks.add(4L);
        ensemble.await(() -> wasSynchronized(4), 20);
        ensemble.start(5);
        ensemble.await(() -> traceContains("Rejected observer 5"), 5);
        assertThat(wasSynchronized(5)).isFalse();
        ensemble.restart(1);
        assertThat(ensemble.runUntil(() -> ensemble.serves(1), 5)).as("a voter").isTrue();
        ensemble.stuckDisks.clear();
        ensemble.start(6);
        ensemble.awaitAllServing();
    }

    @Test
    void leaderDoesNotWaitForAVoterThatIsLookingAgain() {
        for (int waitMillis : new int[] {-1, 100}) {
            ensemble = new TestEnsemble(2, 7);
            ensemble.peers = with(waitMillis, SyncLimits.DEFAULT);
            ensemble.startAll();
            ensemble.await(() -> ensemble.status(2).state() == ServerState.LEADING, 20);
            ensemble.crash(1);
            // The votes in flight are lost.
            ensemble.run(10);
            ensemble.start(1);
            ensemble.awaitAllServing();
            assertThat(traceContains("voted for it, but is looking for a leader again"))
                    .isEqualTo(waitMillis >= 0);
            assertThat(traceContains("no quorum of followers synchronized within initLimit"))
                    .isEqualTo(waitMillis < 0);
        }
    }

    private static PeerLimits with(int epochWaitMillis, SyncLimits syncs) {
        return new PeerLimits(0, 200, 60_000, epochWaitMillis, EpochLimits.DEFAULT, syncs);
    }

    private boolean wasSynchronized(long id) {
        return synchronizations().stream().anyMatch(sync -> sync.learner().value() == id);
    }

    private List<Effect.LearnerSynchronized> synchronizations() {
        return ensemble.reports(Effect.LearnerSynchronized.class).stream()
                .map(TestEnsemble.Reported::report)
                .toList();
    }

    private boolean traceContains(String words) {
        return ensemble.trace.stream().anyMatch(line -> line.contains(words));
    }
}
