package io.quorate.simulation.checker;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.simulation.report.Guarantee;
import io.quorate.simulation.world.ServerView;
import io.quorate.simulation.world.SimulationListener;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// I-SESSION-EXPIRY: session activity reaches the leader in time. Whenever the leader reads its clock, it has
/// pinged every synced follower within the last tick. A follower replies to each ping at once.
///
/// Hence a session does not expire if its client sends a request at least every (timeout - 2 ticks), and the
/// network delay is below half a tick.
final class PingChecker implements SimulationListener {
    private final RoleTracker roles;
    private final long tickNanos;
    /// When each link was last pinged. Sorted, so that the message is deterministic.
    private final Map<Long, Long> pinged = new TreeMap<>();
    private long nowNanos;
    private @Nullable LinkId leaderLink;
    private boolean handedOver;

    PingChecker(RoleTracker roles, int tickMillis) {
        this.roles = roles;
        this.tickNanos = TimeUnit.MILLISECONDS.toNanos(tickMillis);
    }

    @Override
    public void stepped(ServerView server, Event event, List<Effect> effects) {
        if (event instanceof Event.Tick tick) {
            nowNanos = tick.nowNanos();
        } else if (event instanceof Event.LeaderConnected(LinkId link)) {
            leaderLink = link;
        } else if (event instanceof Event.FromLeader(LinkId link, PeerMessage.LeaderPing _)) {
            checkPingReply(server, link, effects);
        }
        if (roles.now(server.id()).isLeading()) {
            checkLeaderPings(server, event, effects);
        } else {
            pinged.clear();
            handedOver = false;
        }
    }

    private void checkPingReply(ServerView server, LinkId link, List<Effect> effects) {
        boolean follows = roles.before(server.id()).isFollowing()
                && roles.now(server.id()).isFollowing();
        boolean answered = effects.stream()
                .anyMatch(effect -> effect instanceof Effect.SendToPeer(var _, PeerMessage.LearnerPing _));
        if (follows && link.equals(leaderLink) && !answered) {
            throw Guarantee.I_SESSION_EXPIRY.violation("server %s does not reply to a ping of its leader", server.id());
        }
    }

    private void checkLeaderPings(ServerView server, Event event, List<Effect> effects) {
        if (event instanceof Event.LinkLost(LinkId link)) {
            pinged.remove(link.value());
        }
        for (Effect effect : effects) {
            if (effect instanceof Effect.SendToPeer(LinkId link, PeerMessage message)) {
                if (message instanceof PeerMessage.HandOver
                        || (message instanceof PeerMessage.CommitAndActivate(var _, ServerId designated)
                                && !designated.equals(server.id()))) {
                    // The server has handed over, and only waits for its learners to disconnect.
                    handedOver = true;
                } else if (message instanceof PeerMessage.LeaderPing || message instanceof PeerMessage.UpToDate) {
                    pinged.put(link.value(), nowNanos);
                }
            } else if (effect instanceof Effect.CloseLink(LinkId link)) {
                pinged.remove(link.value());
            }
        }
        if (event instanceof Event.Tick && !handedOver) {
            pinged.forEach((link, lastNanos) -> {
                if (lastNanos < nowNanos - tickNanos) {
                    throw Guarantee.I_SESSION_EXPIRY.violation(
                            "leader %s has not pinged the follower on link %s since %s ns of its clock, and it is %s ns",
                            server.id(), link, lastNanos, nowNanos);
                }
            });
        }
    }
}
