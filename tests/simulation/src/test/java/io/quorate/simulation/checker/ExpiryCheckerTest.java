package io.quorate.simulation.checker;

import static io.quorate.simulation.report.Violations.assertViolates;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ConnectResponse;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.peer.Vote;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.replica.Recovered;
import io.quorate.simulation.report.Guarantee;
import io.quorate.tree.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/// Makes a leader expire sessions at the wrong time, and a follower withhold session activity.
class ExpiryCheckerTest {
    private static final Event ANY = new Event.ClientDisconnected(new ConnectionId(99));

    private final CheckedServer leader = CheckedServer.alone();
    /// The link on which the follower has connected to its leader.
    private LinkId link = new LinkId(0);

    private SessionId connected() {
        leader.connect(1);
        return leader.tree().sessions().keyList().getLast();
    }

    private void addToNextTicks(Effect effect) {
        leader.shownEffects = effects -> {
            List<Effect> more = new ArrayList<>(effects);
            more.add(effect);
            return more;
        };
    }

    @Test
    void aSilentSessionEndsInItsTime() {
        connected();
        leader.pass(CheckedServer.TIMEOUT_MILLIS + 2 * CheckedServer.TICK_MILLIS);
        assertThat(leader.tree().sessionCount()).isZero();
    }

    @Test
    void noSessionEndsBeforeItsTime() {
        SessionId session = connected();
        leader.pass(CheckedServer.TIMEOUT_MILLIS - 20);
        addToNextTicks(new Effect.SessionExpired(session, CheckedServer.TIMEOUT_MILLIS));
        assertViolates(Guarantee.I_SESSION_EXPIRY, () -> leader.pass(10));
    }

    @Test
    void activityRestartsTheTimeout() {
        SessionId session = connected();
        leader.pass(CheckedServer.TIMEOUT_MILLIS - 100);
        leader.ping(1);
        leader.pass(150);
        addToNextTicks(new Effect.SessionExpired(session, CheckedServer.TIMEOUT_MILLIS));
        assertViolates(Guarantee.I_SESSION_EXPIRY, () -> leader.pass(10));
    }

    @Test
    void anUnrequestedCloseCountsAsExpiry() {
        SessionId session = connected();
        LoggedTxn txn = leader.nextTxn(session, Txns.end());
        addToNextTicks(new Effect.Append(txn));
        assertViolates(Guarantee.I_SESSION_EXPIRY, () -> leader.pass(10));
    }

    @Test
    void aSessionIsNotEndedTwice() {
        SessionId session = connected();
        leader.pass(CheckedServer.TIMEOUT_MILLIS + 2 * CheckedServer.TICK_MILLIS);
        addToNextTicks(new Effect.SessionExpired(session, CheckedServer.TIMEOUT_MILLIS));
        assertViolates(Guarantee.I_SESSION_EXPIRY, () -> leader.pass(10));
    }

    @Test
    void aClosedSessionCannotBeResumed() {
        SessionId session = connected();
        leader.pass(CheckedServer.TIMEOUT_MILLIS + 2 * CheckedServer.TICK_MILLIS);
        ConnectResponse welcome =
                new ConnectResponse(CheckedServer.TIMEOUT_MILLIS, session, session.password(), true, false);
        leader.shownEffects =
                _ -> List.of(new Effect.SendToClient(new ConnectionId(2), new ServerMessage.Handshake(welcome)));
        assertViolates(Guarantee.I_SESSION_LIFE, () -> leader.resume(2, session));
        Event.FromLearner asks =
                new Event.FromLearner(new LinkId(5), new PeerMessage.Revalidate(session, CheckedServer.TIMEOUT_MILLIS));
        leader.shownEffects = UnaryOperator.identity();
        assertThatCode(() -> leader.step(asks)).doesNotThrowAnyException();
    }

    @Test
    void onlyALeaderEndsSessions() {
        CheckedServer looking = CheckedServer.started(3);
        Effect end = new Effect.SessionExpired(Txns.SESSION, CheckedServer.TIMEOUT_MILLIS);
        assertViolates(Guarantee.I_SESSION_EXPIRY, () -> looking.checker.stepped(looking, ANY, List.of(end)));
    }

    @Test
    void aSessionThatWasInheritedGetsAWholeTimeout() {
        Txns txns = new Txns();
        LoggedTxn begin = txns.next(Txns.begin());
        Recovered recovered = new Recovered(txns.tree(), List.of(begin), 1, 1, true);
        CheckedServer newLeader = new CheckedServer(1, recovered);
        newLeader.checker.commit(begin);
        newLeader.start(recovered);
        newLeader.pass(CheckedServer.TIMEOUT_MILLIS - 20);
        newLeader.shownEffects = _ -> List.of(new Effect.SessionExpired(Txns.SESSION, CheckedServer.TIMEOUT_MILLIS));
        assertViolates(Guarantee.I_SESSION_EXPIRY, () -> newLeader.pass(10));
    }

    @Test
    void aSilentSessionDoesNotLiveForEver() {
        connected();
        // The checker sees the ticks, but none of the leader's effects.
        leader.shownEffects = _ -> List.of();
        leader.reportsCommits = false;
        Tree tree = leader.tree();
        leader.showTree(tree);
        leader.pass(CheckedServer.TIMEOUT_MILLIS + 5 * CheckedServer.TICK_MILLIS);
        assertViolates(Guarantee.I_SESSION_EXPIRY, () -> leader.checker.ended(List.of(leader)));
    }

    // ---- followers

    private CheckedServer follower() {
        CheckedServer follower = CheckedServer.started(3);
        Vote vote = new Vote(new ServerId(3), Zxid.ZERO, 1, 0);
        follower.step(notification(2, ServerState.FOLLOWING, vote));
        follower.step(notification(3, ServerState.LEADING, vote));
        for (Effect effect : follower.lastEffects) {
            if (effect instanceof Effect.ConnectToLeader dial) {
                link = dial.link();
            }
        }
        follower.step(new Event.LeaderConnected(link));
        follower.step(new Event.FromLeader(link, new PeerMessage.LeaderInfo(1, 0x10000)));
        follower.step(new Event.FromLeader(link, new PeerMessage.Diff(Zxid.ZERO)));
        follower.step(new Event.FromLeader(link, new PeerMessage.NewLeader(Zxid.startOf(1), "")));
        follower.step(new Event.FromLeader(link, new PeerMessage.UpToDate()));
        assertThat(follower.status().serving()).isTrue();
        return follower;
    }

    private static Event notification(long from, ServerState state, Vote vote) {
        return new Event.NotificationReceived(new ServerId(from), new ElectionNotification(state, vote, 2, ""));
    }

    private CheckedServer followerWithAClient() {
        CheckedServer follower = follower();
        LoggedTxn begin = new Txns().next(Txns.begin());
        follower.checker.commit(begin);
        follower.reportsCommits = false;
        follower.step(new Event.FromLeader(link, new PeerMessage.Proposal(begin)));
        follower.step(new Event.FromLeader(link, new PeerMessage.Commit(begin.zxid())));
        follower.resume(1, Txns.SESSION);
        follower.step(new Event.FromLeader(link, new PeerMessage.Revalidated(Txns.SESSION, true)));
        follower.ping(1);
        return follower;
    }

    @Test
    void aFollowerReportsActiveSessions() {
        CheckedServer follower = followerWithAClient();
        follower.step(new Event.FromLeader(link, new PeerMessage.LeaderPing(Zxid.startOf(1))));
        assertThat(follower.lastEffects)
                .anyMatch(effect ->
                        effect instanceof Effect.SendToPeer(var _, PeerMessage.LearnerPing(var _, var touched))
                                && touched.containsKey(Txns.SESSION));
    }

    @Test
    void aFollowerThatOmitsAnActiveSessionIsFound() {
        CheckedServer follower = followerWithAClient();
        follower.shownEffects = _ -> List.of(new Effect.SendToPeer(
                link, new PeerMessage.LearnerPing(Zxid.startOf(1), Map.of(new SessionId(5), 400))));
        assertViolates(
                Guarantee.I_SESSION_EXPIRY,
                () -> follower.step(new Event.FromLeader(link, new PeerMessage.LeaderPing(Zxid.startOf(1)))));
    }

    @Test
    void aFollowerThatDoesNotAnswerIsFound() {
        CheckedServer follower = followerWithAClient();
        follower.shownEffects = _ -> List.of();
        Event ping = new Event.FromLeader(link, new PeerMessage.LeaderPing(Zxid.startOf(1)));
        assertViolates(Guarantee.I_SESSION_EXPIRY, () -> follower.step(ping));
    }

    @Test
    void aLeaderThatDoesNotPingIsFound() {
        Effect begun = new Effect.SendToPeer(new LinkId(5), new PeerMessage.UpToDate());
        leader.checker.stepped(leader, ANY, List.of(begun));
        leader.pass(CheckedServer.TICK_MILLIS);
        assertViolates(Guarantee.I_SESSION_EXPIRY, () -> leader.pass(20));
    }

    @Test
    void aLeaderThatPingsPasses() {
        for (int i = 0; i < 5; i++) {
            Effect ping = new Effect.SendToPeer(new LinkId(5), new PeerMessage.LeaderPing(Zxid.startOf(1)));
            leader.checker.stepped(leader, ANY, List.of(ping));
            leader.pass(CheckedServer.TICK_MILLIS / 2);
        }
        leader.checker.stepped(leader, new Event.LinkLost(new LinkId(5)), List.of());
        leader.pass(CheckedServer.TICK_MILLIS * 5);
        assertThat(leader.status().serving()).isTrue();
    }
}
