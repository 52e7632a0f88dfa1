package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.leader.Learner;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// A follower that has missed more txns than the leader's txn cache holds.
class MissedTxnsTest {
    private static final int MISSED = 40;

    private final TestEnsemble ensemble = new TestEnsemble(3, new Random(7));
    private final TestClient client = new TestClient("c");
    private final List<Effect.SendLog> rounds = new ArrayList<>();
    private long away;

    private void oneIsAwayWhileMuchIsWritten() {
        oneIsAwayWhileMuchIsWritten(100);
    }

    private void oneIsAwayWhileMuchIsWritten(double logFactor) {
        ensemble.recentTxns = 2;
        ensemble.peers = PeerLimits.DEFAULT.with(new SyncLimits(false, 10, 100, 1, logFactor));
        ensemble.onSendLog = rounds::add;
        ensemble.onSay = say -> {
            if (client.is(say.connection())) {
                client.hear(say.message());
            }
        };
        ensemble.startAll();
        assertThat(ensemble.runUntil(ensemble::allServe, 20)).isTrue();
        TestEnsemble.Server leader = Objects.requireNonNull(ensemble.leader());
        client.connect(leader);
        assertThat(ensemble.runUntil(client::isConnected, 5)).isTrue();
        write(3);
        away = leader.id.value() == 1 ? 2 : 1;
        ensemble.crash(away);
        write(MISSED);
    }

    private void write(int count) {
        int before = client.acknowledged.size();
        for (int i = 0; i < count; i++) {
            client.create();
        }
        assertThat(ensemble.runUntil(() -> client.acknowledged.size() == before + count, 20))
                .isTrue();
    }

    @Test
    void getsJustThatFromTheLogFiles() {
        oneIsAwayWhileMuchIsWritten();
        comesBack();
        assertThat(how()).endsWith("in the log files").startsWith("diff");
    }

    @Test
    void getsTheRestInFurtherRoundsWhileTheOthersGoOn() {
        oneIsAwayWhileMuchIsWritten();
        ensemble.learnersHaveRead =
                () -> rounds.size() > 3 || client.acknowledged.size() >= 3 + MISSED + 5 * rounds.size();
        ensemble.start(away);
        for (int i = 0; i < 15; i++) {
            client.create();
        }
        comesBack();
        assertThat(rounds).hasSizeGreaterThan(1);
        for (int i = 1; i < rounds.size(); i++) {
            assertThat(rounds.get(i).from()).isEqualTo(rounds.get(i - 1).upTo());
        }
    }

    @Test
    void getsASnapshotIfTheLogFilesBeginTooLate() {
        oneIsAwayWhileMuchIsWritten();
        ensemble.servers.values().forEach(server -> {
            if (server.replica != null) {
                server.disk.order(new Effect.TakeSnapshot(server.running().tree()));
            }
        });
        assertThat(ensemble.runUntil(
                        () -> ensemble.servers.values().stream().allMatch(server -> server.disk.isIdle()), 5))
                .isTrue();
        comesBack();
        assertThat(rounds).isEmpty();
        assertThat(how()).isEqualTo("snap because the log begins later");
    }

    @Test
    void getsASnapshotIfThatIsShorter() {
        oneIsAwayWhileMuchIsWritten(0.01);
        comesBack();
        assertThat(how()).isEqualTo("snap because it is longer");
    }

    @Test
    void getsASnapshotIfTheLogFilesAreNotToBeRead() {
        oneIsAwayWhileMuchIsWritten(-1);
        comesBack();
        assertThat(how()).isEqualTo("snap");
    }

    @Test
    void getsASnapshotIfTheLogFilesTakeTooLong() {
        oneIsAwayWhileMuchIsWritten();
        ensemble.stuckSurveys = true;
        comesBack();
        assertThat(how()).isEqualTo("snap because the log files took too long to read");
    }

    @Test
    void getsASnapshotAtTheNextTryIfTheLogFilesBreakOff() {
        oneIsAwayWhileMuchIsWritten();
        ensemble.logsAreDamaged = true;
        comesBack();
        assertThat(rounds).hasSize(1);
        assertThat(how()).isEqualTo("snap");
    }

    @Test
    void aBackupGetsTheLogFilesAlthoughAServerGotASnapshot() {
        oneIsAwayWhileMuchIsWritten(0.01);
        comesBack();
        backupArrives();
        assertThat(ensemble.runUntil(() -> !rounds.isEmpty(), 5)).isTrue();
        assertThat(rounds.getFirst().from()).isEqualTo(Zxid.of(1, 2));
    }

    @Test
    void aBackupWaitsForTheLogFilesHoweverLongTheyTake() {
        oneIsAwayWhileMuchIsWritten();
        ensemble.stuckSurveys = true;
        backupArrives();
        assertThat(ensemble.runUntil(
                        () -> ensemble.trace.stream()
                                .anyMatch(line -> line.contains(" 1000000") || line.contains("=1000000")),
                        40))
                .as("it is synchronised or dropped")
                .isFalse();
    }

    @Test
    void aBackupGetsASnapshotAtTheNextTryIfTheLogFilesBreakOff() {
        oneIsAwayWhileMuchIsWritten();
        ensemble.logsAreDamaged = true;
        backupArrives();
        assertThat(ensemble.runUntil(() -> false, 1)).isFalse();
        backupArrives();
        away = Learner.FIRST_BACKUP_ID;
        assertThat(ensemble.runUntil(() -> how().equals("snap"), 5)).isTrue();
        assertThat(rounds).hasSize(1);
    }

    private void backupArrives() {
        TestEnsemble.Server leader = Objects.requireNonNull(ensemble.leader());
        LinkId link = new LinkId(1000 + ensemble.trace.size());
        var id = new ServerId(Learner.FIRST_BACKUP_ID);
        leader.post(new Event.LearnerArrived(link));
        leader.post(new Event.FromLearner(link, new PeerMessage.LearnerInfo(true, 0, id, Learner.PROTOCOL_VERSION, 0)));
        leader.post(new Event.FromLearner(link, new PeerMessage.AckEpoch(Zxid.of(1, 2), OptionalLong.empty())));
    }

    private void comesBack() {
        if (ensemble.server(away).replica == null) {
            ensemble.start(away);
        }
        assertThat(ensemble.runUntil(ensemble::allServe, 60))
                .as(String.join("\n", ensemble.trace))
                .isTrue();
        write(1);
        assertThat(ensemble.runUntil(() -> zxid(1).equals(zxid(2)) && zxid(2).equals(zxid(3)), 5))
                .isTrue();
    }

    private Zxid zxid(long id) {
        return ensemble.server(id).running().tree().zxid();
    }

    /// The leader's description of the follower's last synchronization.
    private String how() {
        return ensemble.reports(Effect.Synchronised.class).stream()
                .filter(each ->
                        each.report().learner().value() == away && each.server().value() != away)
                .map(each -> each.report().how())
                .reduce("", (one, next) -> next);
    }
}
