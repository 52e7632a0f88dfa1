package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ConnectRequest;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.PeerCapabilities;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.peer.Vote;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.replica.roles.Replica;
import io.quorate.zab.quorum.Configurations;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// One follower; the test acts as its leader.
final class FollowingTest {
    private static final Zxid START = Zxid.startOf(1);
    private static final SessionId SESSION = new SessionId(0x300000000000001L);
    private static final int TIMEOUT_MILLIS = 4000;

    private final TestEnsemble ensemble = withObserverMasters();
    private final Replica follower = new Replica(
            ensemble.settings(new ServerId(1)),
            Configurations.of(ensemble.config),
            new TestDisk().recover(),
            ensemble.nowMillis());
    private final List<Effect> effects = new ArrayList<>();

    private static TestEnsemble withObserverMasters() {
        TestEnsemble ensemble = new TestEnsemble(3, new Random(1));
        ensemble.membership = new MembershipSettings(false, false, new ObserverSettings(200, true, 0));
        return ensemble;
    }

    private void step(Event event) {
        Effects fresh = new Effects();
        follower.step(event, fresh);
        List<Effect> drained = fresh.drain();
        effects.addAll(drained);
        for (Effect effect : drained) {
            if (effect instanceof Effect.SaveEpochs(long accepted, long current)) {
                step(new Event.EpochsSaved(accepted, current));
            }
        }
    }

    private LinkId follow() {
        return follow(new Vote(new ServerId(3), Zxid.ZERO, 1, 0));
    }

    private LinkId follow(Vote vote) {
        Effects fresh = new Effects();
        follower.start(new Event.Tick(1_000_000_000L, ensemble.nowMillis()), fresh);
        for (long from = 2; from <= 3; from++) {
            ServerState state = from == 3 ? ServerState.LEADING : ServerState.FOLLOWING;
            step(new Event.NotificationReceived(new ServerId(from), new ElectionNotification(state, vote, 2, "")));
        }
        return effects.stream()
                .filter(Effect.ConnectToLeader.class::isInstance)
                .map(effect -> ((Effect.ConnectToLeader) effect).link())
                .findFirst()
                .orElseThrow();
    }

    private List<PeerMessage> sent() {
        List<PeerMessage> sent = effects.stream()
                .filter(Effect.SendToPeer.class::isInstance)
                .map(effect -> ((Effect.SendToPeer) effect).message())
                .toList();
        effects.clear();
        return sent;
    }

    private List<ConnectionId> acceptedConnections() {
        return effects.stream()
                .filter(effect -> effect instanceof Effect.SendToClient(var _, var message)
                        && message instanceof ServerMessage.Handshake)
                .map(effect -> ((Effect.SendToClient) effect).connection())
                .toList();
    }

    private boolean reportsLongCounters() {
        return effects.stream()
                .anyMatch(effect -> effect instanceof Effect.ElectionProgress(var sentence)
                        && sentence.toString().contains("40-bit counters"));
    }

    /// The follower cannot extract the epoch from such a zxid, so it must not accept, log or acknowledge anything.
    @Test
    void aLeaderWithLongCountersIsNotFollowed() {
        LinkId link = follow();
        step(new Event.LeaderConnected(link));
        sent();
        step(new Event.FromLeader(link, new PeerMessage.LeaderInfo(7, 0x11000, true, PeerCapabilities.NONE)));
        assertThat(reportsLongCounters()).isTrue();
        assertThat(effects).doesNotHaveAnyElementsOfTypes(Effect.SaveEpochs.class, Effect.SendToPeer.class);
        assertThat(follower.status().state()).isEqualTo(ServerState.LOOKING);
    }

    @Test
    void leaderThatSupportsButDoesNotUseLongCountersIsFollowed() {
        LinkId link = follow();
        step(new Event.LeaderConnected(link));
        sent();
        step(new Event.FromLeader(link, new PeerMessage.LeaderInfo(1, 0x11000)));
        assertThat(sent()).containsExactly(new PeerMessage.AckEpoch(Zxid.ZERO, OptionalLong.of(0)));
    }

    private LinkId acceptEpoch() {
        LinkId link = follow();
        step(new Event.LeaderConnected(link));
        step(new Event.FromLeader(link, new PeerMessage.LeaderInfo(1, 0x10000)));
        return link;
    }

    private static LoggedTxn txn(long counter) {
        TxnHeader header = new TxnHeader(SESSION, 0, Zxid.of(1, counter), 0);
        return TxnCodec.toLogged(header, new Txn.CreateSession(TIMEOUT_MILLIS), null);
    }

    /// Only the unflushed part of a DIFF stays in memory, however long the DIFF is.
    @Test
    void diffIsAppliedWhileItIsReceived() {
        LinkId link = acceptEpoch();
        step(new Event.FromLeader(link, new PeerMessage.Diff(Zxid.of(1, 9))));
        for (long counter = 1; counter <= 3; counter++) {
            step(new Event.FromLeader(link, new PeerMessage.Proposal(txn(counter))));
            step(new Event.FromLeader(link, new PeerMessage.Commit(Zxid.of(1, counter))));
        }
        assertThat(follower.tree().zxid()).isEqualTo(Zxid.ZERO);
        step(new Event.LogFlushed(Zxid.of(1, 2)));
        assertThat(follower.tree().zxid()).isEqualTo(Zxid.of(1, 2));
        assertThat(follower.status().serving()).isFalse();
    }

    private LinkId followInBroadcast() {
        LinkId link = acceptEpoch();
        step(new Event.FromLeader(link, new PeerMessage.Diff(Zxid.ZERO)));
        step(new Event.FromLeader(link, new PeerMessage.NewLeader(START, "")));
        step(new Event.FromLeader(link, new PeerMessage.UpToDate()));
        effects.clear();
        return link;
    }

    private void receiveTogether(LinkId link, PeerMessage.FromLeader... messages) {
        Effects fresh = new Effects();
        for (int i = 0; i < messages.length; i++) {
            Event next = i + 1 < messages.length ? new Event.FromLeader(link, messages[i + 1]) : null;
            follower.step(new Event.FromLeader(link, messages[i]), next, fresh);
        }
        effects.addAll(fresh.drain());
    }

    @Test
    void commitsOfARunAreAppliedWhicheverPacketEndsIt() {
        LinkId link = followInBroadcast();
        receiveTogether(link, new PeerMessage.Proposal(txn(1)), new PeerMessage.Proposal(txn(2)));
        step(new Event.LogFlushed(Zxid.of(1, 2)));
        assertThat(sent()).containsExactly(new PeerMessage.Ack(Zxid.of(1, 1)), new PeerMessage.Ack(Zxid.of(1, 2)));

        receiveTogether(link, new PeerMessage.Commit(Zxid.of(1, 1)), new PeerMessage.Proposal(txn(3)));
        assertThat(follower.tree().zxid()).isEqualTo(Zxid.of(1, 1));
        receiveTogether(link, new PeerMessage.Commit(Zxid.of(1, 2)), new PeerMessage.LeaderPing(Zxid.of(1, 3)));
        assertThat(follower.tree().zxid()).isEqualTo(Zxid.of(1, 2));
    }

    @Test
    void packetsAfterAGapInARunAreNeitherLoggedNorAnswered() {
        LinkId link = followInBroadcast();
        receiveTogether(
                link,
                new PeerMessage.Proposal(txn(2)),
                new PeerMessage.Proposal(txn(1)),
                new PeerMessage.LeaderPing(Zxid.of(1, 2)));
        assertThat(effects).doesNotHaveAnyElementsOfTypes(Effect.Append.class, Effect.SendToPeer.class);
        assertThat(follower.status().state()).isEqualTo(ServerState.LOOKING);
    }

    @Test
    void bufferOverflowDuringTruncationClosesTheLink() {
        LinkId link = acceptEpoch();
        step(new Event.FromLeader(link, new PeerMessage.Trunc(Zxid.ZERO)));
        LoggedTxn small = txn(1);
        LoggedTxn large = new LoggedTxn(small.header(), small.txn(), null, new byte[4 << 20]);
        for (int i = 0; i < 4; i++) {
            step(new Event.FromLeader(link, new PeerMessage.Proposal(large)));
        }
        assertThat(follower.status().state()).isEqualTo(ServerState.FOLLOWING);
        step(new Event.FromLeader(link, new PeerMessage.Inform(large)));
        assertThat(follower.status().state()).isEqualTo(ServerState.LOOKING);
        assertThat(effects).contains(new Effect.CloseLink(link));
    }

    /// Such a leader disconnects servers that do not support 40-bit counters. Its vote reveals that it uses them.
    @Test
    void rejectionBecauseOfLongCountersIsReported() {
        LinkId link = follow(new Vote(new ServerId(3), new Zxid((6L << 40) + 12), 1, 6));
        step(new Event.LeaderConnected(link));
        step(new Event.LinkLost(link));
        assertThat(reportsLongCounters()).isTrue();
    }

    /// ZooKeeper's leader pings during synchronization, but closes the link if it then receives anything other
    /// than the ACK of NEWLEADER.
    @Test
    void pingsAreAnsweredOnlyAfterUpToDate() {
        LinkId link = follow();
        Event ping = new Event.FromLeader(link, new PeerMessage.LeaderPing(START));
        step(new Event.LeaderConnected(link));
        step(new Event.FromLeader(link, new PeerMessage.LeaderInfo(1, 0x10000)));
        step(new Event.FromLeader(link, new PeerMessage.Diff(Zxid.ZERO)));
        sent();
        step(ping);
        assertThat(sent()).isEmpty();

        step(new Event.FromLeader(link, new PeerMessage.NewLeader(START, "")));
        assertThat(sent()).containsExactly(new PeerMessage.Ack(START));

        step(new Event.FromLeader(link, new PeerMessage.UpToDate()));
        sent();
        step(ping);
        assertThat(sent()).hasExactlyElementsOfTypes(PeerMessage.LearnerPing.class);
    }

    /// A proxy closes the link in the same way while the leader does not listen yet, so the follower first dials
    /// again.
    @Test
    void rejectedFollowerRedialsAndThenDelaysTheNextElection() {
        LinkId link = follow();
        long nowNanos = 1_000_000_000L;
        List<Long> pausesMillis = new ArrayList<>();
        while (true) {
            step(new Event.LeaderConnected(link));
            effects.clear();
            step(new Event.LinkLost(link));
            assertThat(effects).noneMatch(Effect.SendNotification.class::isInstance);
            pausesMillis.add((follower.wakeAtNanos() - nowNanos) / 1_000_000);
            nowNanos = follower.wakeAtNanos();
            step(new Event.Tick(nowNanos, ensemble.nowMillis()));
            if (!(effects.getLast() instanceof Effect.ConnectToLeader redial)) {
                break;
            }
            assertThat(redial.link()).isNotEqualTo(link);
            link = redial.link();
        }

        assertThat(pausesMillis).containsExactly(5L, 10L, 20L, 40L, 80L, 100L, 100L, 100L, 200L);
        assertThat(effects).anyMatch(Effect.SendNotification.class::isInstance);
    }

    @Test
    void linkThatBreaksAfterLeaderInfoIsNotRedialed() {
        step(new Event.LinkLost(acceptEpoch()));

        assertThat(follower.status().state()).isEqualTo(ServerState.LOOKING);
    }

    /// The session may have moved to another server between the two revalidations.
    @Test
    void reconnectedClientWaitsForItsOwnRevalidation() {
        LinkId link = followUntilUpToDate();
        ConnectionId first = new ConnectionId(1);
        ConnectionId second = new ConnectionId(2);
        step(resumption(first));
        step(new Event.ClientDisconnected(first));
        step(resumption(second));

        Event yes = new Event.FromLeader(link, new PeerMessage.Revalidated(SESSION, true));
        step(yes);
        assertThat(acceptedConnections()).isEmpty();
        step(yes);
        assertThat(acceptedConnections()).containsExactly(second);
    }

    /// Another server created the session, and the client arrives here before the txn does.
    @Test
    void createSessionTxnDoesNotCompleteAResume() {
        LinkId link = followUntilUpToDate();
        ConnectionId client = new ConnectionId(1);
        step(resumption(client));
        Zxid zxid = START.next();
        LoggedTxn created =
                TxnCodec.toLogged(new TxnHeader(SESSION, 0, zxid, 0), new Txn.CreateSession(TIMEOUT_MILLIS), null);
        step(new Event.FromLeader(link, new PeerMessage.Proposal(created)));
        step(new Event.LogFlushed(zxid));
        step(new Event.FromLeader(link, new PeerMessage.Commit(zxid)));
        assertThat(follower.tree().sessions().get(SESSION)).isEqualTo(TIMEOUT_MILLIS);
        assertThat(acceptedConnections()).isEmpty();

        step(new Event.FromLeader(link, new PeerMessage.Revalidated(SESSION, true)));
        assertThat(acceptedConnections()).containsExactly(client);
    }

    /// The leader answers the observer's revalidation first. By then the client has reconnected to this server.
    @Test
    void observersRevalidationDoesNotCloseANewerConnection() {
        LinkId link = followUntilUpToDate();
        LinkId observer = new LinkId(100);
        step(new Event.LearnerConnected(observer));
        for (PeerMessage.FromLearner message : List.of(
                new PeerMessage.LearnerInfo(true, 0, new ServerId(4), 0x10000, 0),
                new PeerMessage.AckEpoch(Zxid.ZERO, OptionalLong.empty()),
                new PeerMessage.Ack(START),
                new PeerMessage.Revalidate(SESSION, TIMEOUT_MILLIS))) {
            step(new Event.FromLearner(observer, message));
        }
        ConnectionId client = new ConnectionId(1);
        step(resumption(client));

        Event yes = new Event.FromLeader(link, new PeerMessage.Revalidated(SESSION, true));
        step(yes);
        assertThat(effects).contains(new Effect.SendToPeer(observer, new PeerMessage.Revalidated(SESSION, true)));
        step(yes);
        assertThat(acceptedConnections()).containsExactly(client);
    }

    private LinkId followUntilUpToDate() {
        LinkId link = follow();
        step(new Event.LeaderConnected(link));
        for (PeerMessage.FromLeader message : List.of(
                new PeerMessage.LeaderInfo(1, 0x10000),
                new PeerMessage.Diff(Zxid.ZERO),
                new PeerMessage.NewLeader(START, ""),
                new PeerMessage.UpToDate())) {
            step(new Event.FromLeader(link, message));
        }
        return link;
    }

    private static Event resumption(ConnectionId connection) {
        ConnectRequest request =
                new ConnectRequest(0, Zxid.ZERO, TIMEOUT_MILLIS, SESSION, SESSION.password(), true, false);
        return new Event.ClientHandshake(connection, request, "127.0.0.1");
    }
}
