package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.peer.PeerCodec;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.peer.Vote;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/// Timeouts limit inactivity, not the duration of a transfer. The test acts as the peers of one server.
/// `initLimit` is 10 ticks and `syncLimit` is 5.
final class SlowTransfersTest {
    private static final Zxid START = Zxid.startOf(1);
    private static final LinkId FIRST = new LinkId(1);
    private static final LinkId SECOND = new LinkId(2);

    private ScriptedReplica server = started(3, 1);

    private static ScriptedReplica started(int size, long id) {
        return new ScriptedReplica(new TestEnsemble(size, 1), id);
    }

    private static Vote voteFor(long id) {
        return new Vote(new ServerId(id), Zxid.ZERO, 1, 0);
    }

    /// Advances time by `ticks`, and delivers `events` four times per tick.
    private void pass(int ticks, Event... events) {
        for (int i = 0; i < 4 * ticks; i++) {
            server.nowNanos += TestEnsemble.TICK_MILLIS * 1_000_000L / 4;
            server.step(server.tick());
            for (Event event : events) {
                server.step(event);
            }
        }
    }

    private <T extends PeerMessage> List<T> sent(LinkId link, Class<T> kind) {
        return server.effects(Effect.SendToPeer.class)
                .filter(send -> send.link().equals(link))
                .map(Effect.SendToPeer::message)
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    // ---- as a learner

    private LinkId beginSnapshot() {
        server.receiveVotes(voteFor(3), ServerState.FOLLOWING, 1);
        LinkId link = server.connectToLeader();
        server.step(new Event.FromLeader(link, new PeerMessage.LeaderInfo(1, PeerCodec.PROTOCOL_VERSION)));
        server.step(new Event.FromLeader(link, new PeerMessage.Snap(START)));
        return link;
    }

    @Test
    void learnerWaitsForASnapshotWhileItMakesProgress() {
        LinkId link = beginSnapshot();
        pass(50, new Event.TransferProgress(link));
        assertThat(server.status().state()).isEqualTo(ServerState.FOLLOWING);

        pass(11);
        assertThat(server.status().state()).isEqualTo(ServerState.LOOKING);
    }

    @Test
    void progressOnAnotherLinkDoesNotResetTheTimeout() {
        beginSnapshot();
        pass(11, new Event.TransferProgress(FIRST));
        assertThat(server.status().state()).isEqualTo(ServerState.LOOKING);
    }

    // ---- as the leader

    private void elect(int size) {
        server = started(size, size);
        server.receiveVotes(voteFor(size), ServerState.LOOKING, 1);
        pass(3);
        assertThat(server.status().state()).isEqualTo(ServerState.LEADING);
    }

    private void synchronize(LinkId link, long id) {
        sendLearnerInfo(link, id);
        sendAckEpoch(link);
        assertThat(sent(link, PeerMessage.NewLeader.class)).hasSize(1);
    }

    private void sendLearnerInfo(LinkId link, long id) {
        server.step(new Event.LearnerConnected(link));
        PeerMessage.FromLearner info =
                new PeerMessage.LearnerInfo(false, 0, new ServerId(id), PeerCodec.PROTOCOL_VERSION, 0);
        server.step(new Event.FromLearner(link, info));
    }

    private void sendAckEpoch(LinkId link) {
        server.step(new Event.FromLearner(link, new PeerMessage.AckEpoch(Zxid.ZERO, OptionalLong.of(0))));
    }

    @Test
    void newLeaderWaitsWhileASynchronizationMakesProgress() {
        elect(3);
        synchronize(FIRST, 1);
        pass(50, new Event.TransferProgress(FIRST));
        assertThat(server.status().state()).isEqualTo(ServerState.LEADING);

        server.step(new Event.FromLearner(FIRST, new PeerMessage.Ack(START)));
        assertThat(sent(FIRST, PeerMessage.UpToDate.class)).hasSize(1);
    }

    @Test
    void newLeaderTimesOutIfASynchronizationStalls() {
        elect(3);
        synchronize(FIRST, 1);
        pass(20, new Event.TransferProgress(FIRST));
        pass(11);
        assertThat(server.status().state()).isEqualTo(ServerState.LOOKING);
    }

    /// Without pings the learner would time out, because the leader has nothing else to send.
    @Test
    void synchronizingLearnerIsPinged() {
        elect(3);
        synchronize(FIRST, 1);
        pass(9);
        assertThat(sent(FIRST, PeerMessage.LeaderPing.class)).hasSizeBetween(15, 20);
    }

    private void lead() {
        elect(3);
        synchronize(FIRST, 1);
        server.step(new Event.FromLearner(FIRST, new PeerMessage.Ack(START)));
        assertThat(server.status().serving()).isTrue();
    }

    private static Event pingReply(LinkId link) {
        return new Event.FromLearner(link, new PeerMessage.LearnerPing(START, Map.of()));
    }

    @Test
    void slowLearnerIsKeptAndStalledLearnerIsDropped() {
        lead();
        synchronize(SECOND, 2);
        pass(50, pingReply(FIRST), new Event.TransferProgress(SECOND));
        assertThat(server.effects).doesNotContain(new Effect.CloseLink(SECOND));

        pass(17, pingReply(FIRST));
        assertThat(server.effects).contains(new Effect.CloseLink(SECOND));
        assertThat(server.status().serving()).isTrue();
    }

    @Test
    void followerDoesNotTimeOutWhileItReceivesALargeTxn() {
        lead();
        pass(20, new Event.TransferProgress(FIRST));
        assertThat(server.status().serving()).isTrue();

        pass(7);
        assertThat(server.status().serving()).isFalse();
    }

    /// The first follower acknowledged NEWLEADER long before the second, and may follow another leader by now.
    @Test
    void newLeaderServesOnlyAfterRecentContactWithAQuorum() {
        elect(5);
        sendLearnerInfo(FIRST, 1);
        sendLearnerInfo(SECOND, 2);
        sendAckEpoch(FIRST);
        sendAckEpoch(SECOND);
        server.step(new Event.FromLearner(FIRST, new PeerMessage.Ack(START)));
        pass(20, new Event.TransferProgress(SECOND));
        server.step(new Event.FromLearner(SECOND, new PeerMessage.Ack(START)));
        assertThat(sent(FIRST, PeerMessage.UpToDate.class)).hasSize(1);
        assertThat(server.status().serving()).isFalse();

        server.step(pingReply(FIRST));
        assertThat(server.status().serving()).isTrue();
    }

    @Test
    void aFollowerThatAnswersPingsButFallsFarBehindIsDropped() {
        lead();
        synchronize(SECOND, 2);
        server.step(new Event.FromLearner(SECOND, new PeerMessage.Ack(START)));
        server.step(new Event.FromLearner(
                FIRST, new PeerMessage.Forward(new SessionId(1), 0, new Request.CreateSession(60_000), List.of())));
        server.step(new Event.FromLearner(FIRST, new PeerMessage.Ack(START.next())));
        server.step(new Event.LogFlushed(START.next()));

        pass(14, pingReply(FIRST), pingReply(SECOND), new Event.TransferProgress(SECOND));
        assertThat(server.effects).doesNotContain(new Effect.CloseLink(SECOND));
        pass(2, pingReply(FIRST), pingReply(SECOND), new Event.TransferProgress(SECOND));

        assertThat(server.effects).contains(new Effect.CloseLink(SECOND));
    }
}
