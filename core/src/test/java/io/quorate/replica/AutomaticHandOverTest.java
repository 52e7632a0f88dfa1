package io.quorate.replica;

import static io.quorate.replica.LockstepEnsemble.LEADER_TIMEOUT_MILLIS;
import static io.quorate.replica.LockstepEnsemble.SYNC_LIMIT_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ServerId;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Server 3, the leader, hands over without a request: at the end of its zxids, and because of its disk.
class AutomaticHandOverTest {
    private final LockstepEnsemble ensemble = new LockstepEnsemble(3);

    /// With the longest delay, a ping is due before the next heartbeat. An idle leader must not step down there.
    @ParameterizedTest
    @ValueSource(ints = {0, 100, 300, 490})
    void leaderHandsOverAtTheEndOfItsZxids(int delayMillis) {
        ensemble.peers = PeerLimits.DEFAULT.with(new EpochLimits(3, 100));
        // Heartbeats and pings do not coincide.
        ensemble.failover = new FailoverSettings(5000, 1200);
        TestClient client = ensemble.beginWithClientAt(3);
        ensemble.pass(delayMillis);
        client.createMany(3);

        ensemble.passUntil(() -> ensemble.status(3).epoch() == 2 && ensemble.allServe());

        assertThat(ensemble.explanations(3)).contains("the zxids of its epoch are running out");
        assertThat(ensemble.hasHadAnElection()).isFalse();
        assertThat(client.isConnected()).isTrue();
    }

    @Test
    void leaderHandsOverWhenItsDiskStallsAndIsFarBehind() {
        ensemble.maxBacklogBytes = 0;
        ensemble.begin();
        TestClient atFollower = ensemble.open(1);
        TestClient atLeader = ensemble.open(3);
        ensemble.stuckDisks.add(3L);
        atLeader.create();

        int millis = ensemble.passUntil(() -> ensemble.leads(1) || ensemble.leads(2));
        assertThat(millis).isBetween(LEADER_TIMEOUT_MILLIS, LEADER_TIMEOUT_MILLIS * 5 / 4);
        assertThat(ensemble.hasHadAnElection()).isFalse();
        assertThat(atFollower.isConnected()).isTrue();

        ensemble.stuckDisks.clear();
        ensemble.passUntilServing(3);
        assertThat(atLeader.acknowledged).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"all disks stall", "a follower is down", "failover is off", "a trial fails"})
    void leaderWithAStalledDiskStaysIf(String condition) {
        ensemble.maxBacklogBytes = 0;
        ensemble.failover = condition.equals("failover is off") ? FailoverSettings.OFF : FailoverSettings.DEFAULT;
        TestClient client = ensemble.beginWithClientAt(1);
        ensemble.stuckDisks.add(3L);
        if (condition.equals("all disks stall")) {
            ensemble.stuckDisks.addAll(List.of(1L, 2L));
        } else if (condition.equals("a follower is down")) {
            ensemble.kill(2);
        } else if (condition.equals("a trial fails")) {
            ensemble.server(3).post(new Event.PatienceChanged(true, Set.of(new ServerId(2))));
        }
        client.create();

        ensemble.pass(SYNC_LIMIT_MILLIS / 2);
        ensemble.stuckDisks.clear();
        ensemble.pass(1000);

        assertThat(ensemble.leaders).hasSize(1);
        assertThat(client.acknowledged).hasSize(1);
    }

    @Test
    void leaderHandsOverAfterTenSecondsOfSlowFlushes() {
        ensemble.maxBacklogBytes = 0;
        TestClient client = ensemble.beginWithClientAt(1);

        writeFor(9500, client, 10, 100);
        assertThat(ensemble.leaderId()).isEqualTo(3);
        writeFor(1000, client, 10, 100);

        assertThat(ensemble.leaderId()).isNotEqualTo(3);
        assertThat(ensemble.explanations(3)).contains("its disk is far slower than those of its followers");
    }

    /// With a full queue, a server reads from its peers only after each flush.
    @ParameterizedTest
    @ValueSource(ints = {2, 20})
    void leaderHandsOverInTimeIfItsQueueIsFull(int queuedFlushes) {
        ensemble.maxBacklogBytes = 0;
        TestClient client = ensemble.beginWithClientAt(3);
        TestEnsemble.Server leader = ensemble.server(3);
        ensemble.stuckDisks.add(3L);
        client.createMany(queuedFlushes);
        ensemble.pass(100);

        for (int flush = 0; flush < 25 && ensemble.leads(3); flush++) {
            ensemble.network.block(1, 3);
            ensemble.network.block(2, 3);
            client.create();
            ensemble.pass(500);
            leader.post(Objects.requireNonNull(leader.disk.executeNext(1)));
            ensemble.heal();
            ensemble.pass(10);
        }

        assertThat(ensemble.explanations(3)).contains("its disk is far slower than those of its followers");
    }

    /// Its clients would wait for the slow disk during the handover, and do not otherwise.
    @Test
    void leaderWithSlowFlushesStaysWhileItsBacklogIsSmall() {
        ensemble.begin();
        writeFor(15_000, ensemble.open(3), 10, 100);

        assertThat(ensemble.leaders).hasSize(1);
    }

    @Test
    void leaderStaysIfItsLagIsShortOrSimilarOrInterrupted() {
        ensemble.maxBacklogBytes = 0;
        TestClient client = ensemble.beginWithClientAt(1);

        writeFor(11_000, client, 5, 20);
        writeFor(11_000, client, 30, 110);
        writeFor(9000, client, 10, 100);
        writeFor(100, client, 10, 20);
        writeFor(9000, client, 10, 100);

        assertThat(ensemble.leaders).hasSize(1);
    }

    /// Each write is flushed by the followers after `followerMillis`, and by server 3 `lagMillis` later.
    private void writeFor(int millis, TestClient client, int followerMillis, int lagMillis) {
        for (int passed = 0; passed < millis; passed += followerMillis + lagMillis) {
            ensemble.stuckDisks.addAll(List.of(1L, 2L, 3L));
            client.setData("/");
            ensemble.settle();
            ensemble.sleep(followerMillis);
            ensemble.stuckDisks.removeAll(List.of(1L, 2L));
            ensemble.pass(lagMillis);
            ensemble.stuckDisks.clear();
            ensemble.settle();
        }
    }
}
