package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.peer.ServerState;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.Member;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The leader's limits on concurrent synchronizations, and its timeouts for learners.
class PeerLimitsTest {
    private TestEnsemble ensemble = new TestEnsemble(3, new Random(7));

    @Test
    void snapshotsOnlySendsEveryLearnerASnapshot() {
        ensemble.peers = with(-1, new SyncLimits(true, 10, 100, 8 << 20, 1));
        ensemble.startAll();
        assertThat(ensemble.runUntil(ensemble::allServe, 20)).isTrue();
        ensemble.crash(1);
        ensemble.start(1);
        assertThat(ensemble.runUntil(ensemble::allServe, 20)).isTrue();
        assertThat(synchronizations())
                .hasSizeGreaterThanOrEqualTo(3)
                .allMatch(sync -> sync.description().contains("snap"));
    }

    @Test
    void observersAreThrottledButVotersAreNot() {
        EnsembleConfig config = TestEnsemble.participants(3);
        var members = new TreeMap<>(config.members());
        for (long id = 4; id <= 6; id++) {
            Member observer = TestEnsemble.member(id, Member.Role.OBSERVER);
            members.put(observer.server(), observer);
        }
        ensemble = new TestEnsemble(new EnsembleConfig(members, 0), new Random(7));
        ensemble.peers = with(-1, new SyncLimits(true, 1, 100, 8 << 20, 1));
        Stream.of(1L, 2L, 3L).forEach(ensemble::start);
        assertThat(ensemble.runUntil(() -> ensemble.leader() != null, 20)).isTrue();
        ensemble.start(4);
        assertThat(ensemble.runUntil(() -> ensemble.server(4).disk.recover().acceptedEpoch() > 0, 20))
                .isTrue();
        ensemble.stuckDisks.add(4L);
        assertThat(ensemble.runUntil(() -> wasSynchronized(4), 20)).isTrue();
        ensemble.start(5);
        assertThat(ensemble.runUntil(() -> traceContains("Rejected observer 5"), 5))
                .isTrue();
        assertThat(wasSynchronized(5)).isFalse();
        ensemble.crash(1);
        ensemble.start(1);
        assertThat(ensemble.runUntil(() -> serves(1), 5)).as("a voter").isTrue();
        ensemble.stuckDisks.clear();
        ensemble.start(6);
        assertThat(ensemble.runUntil(ensemble::allServe, 20)).isTrue();
    }

    @Test
    void leaderDoesNotWaitForAVoterThatIsLookingAgain() {
        for (int waitMillis : new int[] {-1, 100}) {
            ensemble = new TestEnsemble(2, new Random(7));
            ensemble.peers = with(waitMillis, SyncLimits.DEFAULT);
            ensemble.startAll();
            assertThat(ensemble.runUntil(
                            () -> ensemble.server(2).running().status().state() == ServerState.LEADING, 20))
                    .isTrue();
            ensemble.crash(1);
            ensemble.start(1);
            assertThat(ensemble.runUntil(ensemble::allServe, 20)).isTrue();
            assertThat(traceContains("voted for it, but is looking for a leader again"))
                    .isEqualTo(waitMillis >= 0);
            assertThat(traceContains("no quorum of followers synchronized within initLimit"))
                    .isEqualTo(waitMillis < 0);
        }
    }

    private static PeerLimits with(int epochWaitMillis, SyncLimits syncs) {
        return new PeerLimits(0, 200, 60_000, epochWaitMillis, EpochLimits.DEFAULT, syncs);
    }

    private boolean serves(long id) {
        return ensemble.server(id).running().status().serving();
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
