package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.peer.Vote;
import io.quorate.replica.leader.Learner;
import io.quorate.replica.roles.Replica;
import io.quorate.zab.quorum.Configurations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Timeouts limit inactivity, not the duration of a transfer. The test acts as the peers of one server.
/// `initLimit` is 10 ticks and `syncLimit` is 5.
final class SlowTransfersTest {
    private static final Zxid START = Zxid.startOf(1);
    private static final LinkId FIRST = new LinkId(1);
    private static final LinkId SECOND = new LinkId(2);

    private TestEnsemble ensemble = new TestEnsemble(3, new Random(1));
    private final List<Effect> effects = new ArrayList<>();
    private long nowNanos = 1_000_000_000L;

    private Replica started(long id) {
        Replica replica = new Replica(
                ensemble.settings(new ServerId(id)),
                Configurations.of(ensemble.config),
                new TestDisk().recover(),
                ensemble.nowMillis());
        Effects fresh = new Effects();
        replica.start(tick(), fresh);
        effects.addAll(fresh.drain());
        return replica;
    }

    private Event.Tick tick() {
        return new Event.Tick(nowNanos, nowNanos / 1_000_000);
    }

    private void step(Replica replica, Event event) {
        Effects fresh = new Effects();
        replica.step(event, fresh);
        List<Effect> drained = fresh.drain();
        effects.addAll(drained);
        for (Effect effect : drained) {
            if (effect instanceof Effect.SaveEpochs(long accepted, long current)) {
                step(replica, new Event.EpochsSaved(accepted, current));
            }
        }
    }

    /// Advances time by `ticks`, and delivers `events` four times per tick.
    private void pass(Replica replica, int ticks, Event... events) {
        for (int i = 0; i < 4 * ticks; i++) {
            nowNanos += TestEnsemble.TICK_MILLIS * 1_000_000L / 4;
            step(replica, tick());
            for (Event event : events) {
                step(replica, event);
            }
        }
    }

    private void deliverVotes(Replica replica, long own, ServerState state) {
        int highest = ensemble.config.members().size();
        Vote vote = new Vote(new ServerId(highest), Zxid.ZERO, 1, 0);
        for (long from = 1; from <= highest; from++) {
            if (from != own) {
                ServerState senderState = from == highest ? ServerState.LEADING : state;
                step(
                        replica,
                        new Event.NotificationReceived(
                                new ServerId(from), new ElectionNotification(senderState, vote, 1, "")));
            }
        }
    }

    private <T extends PeerMessage> List<T> sent(LinkId link, Class<T> kind) {
        return effects.stream()
                .filter(effect -> effect instanceof Effect.SendToPeer(LinkId to, var _) && to.equals(link))
                .map(effect -> ((Effect.SendToPeer) effect).message())
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    // ---- as a learner

    private Replica beingSentSnapshot() {
        Replica learner = started(1);
        deliverVotes(learner, 1, ServerState.FOLLOWING);
        LinkId link = leaderLink();
        step(learner, new Event.LeaderConnected(link));
        step(learner, new Event.FromLeader(link, new PeerMessage.LeaderInfo(1, Learner.PROTOCOL_VERSION)));
        step(learner, new Event.FromLeader(link, new PeerMessage.Snap(START)));
        return learner;
    }

    private LinkId leaderLink() {
        return effects.stream()
                .filter(Effect.ConnectToLeader.class::isInstance)
                .map(effect -> ((Effect.ConnectToLeader) effect).link())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void learnerWaitsForASnapshotWhileItMakesProgress() {
        Replica learner = beingSentSnapshot();
        pass(learner, 50, new Event.TransferProgress(leaderLink()));
        assertThat(learner.status().state()).isEqualTo(ServerState.FOLLOWING);

        pass(learner, 11);
        assertThat(learner.status().state()).isEqualTo(ServerState.LOOKING);
    }

    @Test
    void progressOnAnotherLinkDoesNotResetTheTimeout() {
        Replica learner = beingSentSnapshot();
        pass(learner, 11, new Event.TransferProgress(FIRST));
        assertThat(learner.status().state()).isEqualTo(ServerState.LOOKING);
    }

    // ---- as the leader

    private Replica elected() {
        int highest = ensemble.config.members().size();
        Replica leader = started(highest);
        deliverVotes(leader, highest, ServerState.LOOKING);
        pass(leader, 3);
        assertThat(leader.status().state()).isEqualTo(ServerState.LEADING);
        return leader;
    }

    private void synchronize(Replica leader, LinkId link, long server) {
        sendLearnerInfo(leader, link, server);
        sendAckEpoch(leader, link);
        assertThat(sent(link, PeerMessage.NewLeader.class)).hasSize(1);
    }

    private void sendLearnerInfo(Replica leader, LinkId link, long server) {
        step(leader, new Event.LearnerConnected(link));
        PeerMessage.FromLearner info =
                new PeerMessage.LearnerInfo(false, 0, new ServerId(server), Learner.PROTOCOL_VERSION, 0);
        step(leader, new Event.FromLearner(link, info));
    }

    private void sendAckEpoch(Replica leader, LinkId link) {
        step(leader, new Event.FromLearner(link, new PeerMessage.AckEpoch(Zxid.ZERO, OptionalLong.of(0))));
    }

    @Test
    void newLeaderWaitsWhileASynchronizationMakesProgress() {
        Replica leader = elected();
        synchronize(leader, FIRST, 1);
        pass(leader, 50, new Event.TransferProgress(FIRST));
        assertThat(leader.status().state()).isEqualTo(ServerState.LEADING);

        step(leader, new Event.FromLearner(FIRST, new PeerMessage.Ack(START)));
        assertThat(sent(FIRST, PeerMessage.UpToDate.class)).hasSize(1);
    }

    @Test
    void newLeaderTimesOutIfASynchronizationStalls() {
        Replica leader = elected();
        synchronize(leader, FIRST, 1);
        pass(leader, 20, new Event.TransferProgress(FIRST));
        pass(leader, 11);
        assertThat(leader.status().state()).isEqualTo(ServerState.LOOKING);
    }

    /// Without pings the learner would time out, because the leader has nothing else to send.
    @Test
    void synchronizingLearnerIsPinged() {
        Replica leader = elected();
        synchronize(leader, FIRST, 1);
        pass(leader, 9);
        assertThat(sent(FIRST, PeerMessage.LeaderPing.class)).hasSizeBetween(15, 20);
    }

    private Replica leading() {
        Replica leader = elected();
        synchronize(leader, FIRST, 1);
        step(leader, new Event.FromLearner(FIRST, new PeerMessage.Ack(START)));
        assertThat(leader.status().serving()).isTrue();
        return leader;
    }

    private static Event pingReply(LinkId link) {
        return new Event.FromLearner(link, new PeerMessage.LearnerPing(START, Map.of()));
    }

    @Test
    void slowLearnerIsKeptAndStalledLearnerIsDropped() {
        Replica leader = leading();
        synchronize(leader, SECOND, 2);
        pass(leader, 50, pingReply(FIRST), new Event.TransferProgress(SECOND));
        assertThat(effects).doesNotContain(new Effect.CloseLink(SECOND));

        pass(leader, 17, pingReply(FIRST));
        assertThat(effects).contains(new Effect.CloseLink(SECOND));
        assertThat(leader.status().serving()).isTrue();
    }

    @Test
    void followerDoesNotTimeOutWhileItReceivesALargeTxn() {
        Replica leader = leading();
        pass(leader, 20, new Event.TransferProgress(FIRST));
        assertThat(leader.status().serving()).isTrue();

        pass(leader, 7);
        assertThat(leader.status().serving()).isFalse();
    }

    /// The first follower acknowledged NEWLEADER long before the second, and may follow another leader by now.
    @Test
    void newLeaderServesOnlyAfterRecentContactWithAQuorum() {
        ensemble = new TestEnsemble(5, new Random(1));
        Replica leader = elected();
        sendLearnerInfo(leader, FIRST, 1);
        sendLearnerInfo(leader, SECOND, 2);
        sendAckEpoch(leader, FIRST);
        sendAckEpoch(leader, SECOND);
        step(leader, new Event.FromLearner(FIRST, new PeerMessage.Ack(START)));
        pass(leader, 20, new Event.TransferProgress(SECOND));
        step(leader, new Event.FromLearner(SECOND, new PeerMessage.Ack(START)));
        assertThat(sent(FIRST, PeerMessage.UpToDate.class)).hasSize(1);
        assertThat(leader.status().serving()).isFalse();

        step(leader, pingReply(FIRST));
        assertThat(leader.status().serving()).isTrue();
    }
}
