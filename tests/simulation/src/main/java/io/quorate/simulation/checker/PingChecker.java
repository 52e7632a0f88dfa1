package io.quorate.simulation.checker;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.simulation.report.Guarantee;
import io.quorate.simulation.world.ServerView;
import io.quorate.simulation.world.SimulationListener;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/// I-SESSION-EXPIRY: session activity reaches the leader in time. Whenever the leader reads its clock, it has
/// pinged every synced follower within the last tick. A follower replies to each ping at once.
///
/// Hence a session does not expire if its client sends a request at least every (timeout - 2 ticks), and the
/// network delay is below half a tick.
final class PingChecker implements SimulationListener {
    private final RoleTracker roles;
    private final long tickNanos;
    // Never iterated, so hash order cannot affect a run.
    private final Map<ServerId, Map<Long, Long>> pinged = new HashMap<>();
    private final Map<ServerId, Long> clocks = new HashMap<>();
    private final Map<ServerId, LinkId> leaderLinks = new HashMap<>();
    private final Set<ServerId> handedOver = new HashSet<>();

    PingChecker(RoleTracker roles, int tickMillis) {
        this.roles = roles;
        this.tickNanos = TimeUnit.MILLISECONDS.toNanos(tickMillis);
    }

    @Override
    public void stopped(ServerView server, String why, boolean powerLost) {
        pinged.remove(server.id());
        clocks.remove(server.id());
        leaderLinks.remove(server.id());
        handedOver.remove(server.id());
    }

    @Override
    public void stepped(ServerView server, Event event, List<Effect> effects) {
        ServerId id = server.id();
        if (event instanceof Event.Tick(long nowNanos, long _)) {
            clocks.put(id, nowNanos);
        } else if (event instanceof Event.LeaderConnected(LinkId link)) {
            leaderLinks.put(id, link);
        } else if (event instanceof Event.FromLeader(LinkId link, PeerMessage.LeaderPing _)) {
            checkPingReply(server, link, effects);
        }
        if (roles.now(id).isLeading()) {
            checkLeaderPings(server, event, effects);
        } else {
            pinged.remove(id);
            handedOver.remove(id);
        }
    }

    private void checkPingReply(ServerView server, LinkId link, List<Effect> effects) {
        boolean follows = roles.before(server.id()).isFollowing()
                && roles.now(server.id()).isFollowing();
        boolean answered = effects.stream()
                .anyMatch(effect -> effect instanceof Effect.SendToPeer(var _, PeerMessage.LearnerPing _));
        if (follows && link.equals(leaderLinks.get(server.id())) && !answered) {
            throw Guarantee.I_SESSION_EXPIRY.violation("server %s does not reply to a ping of its leader", server.id());
        }
    }

    private void checkLeaderPings(ServerView server, Event event, List<Effect> effects) {
        // Sorted by link, so that the message is deterministic.
        Map<Long, Long> links = pinged.computeIfAbsent(server.id(), _ -> new TreeMap<>());
        long now = clocks.getOrDefault(server.id(), 0L);
        if (event instanceof Event.LinkLost(LinkId link)) {
            links.remove(link.value());
        }
        for (Effect effect : effects) {
            if (effect instanceof Effect.SendToPeer(LinkId link, PeerMessage message)) {
                if (message instanceof PeerMessage.HandOver
                        || (message instanceof PeerMessage.CommitAndActivate(var _, ServerId designated)
                                && !designated.equals(server.id()))) {
                    // The server has handed over, and only waits for its learners to disconnect.
                    handedOver.add(server.id());
                } else if (message instanceof PeerMessage.LeaderPing || message instanceof PeerMessage.UpToDate) {
                    links.put(link.value(), now);
                }
            } else if (effect instanceof Effect.CloseLink(LinkId link)) {
                links.remove(link.value());
            }
        }
        if (event instanceof Event.Tick && !handedOver.contains(server.id())) {
            links.forEach((link, lastNanos) -> {
                if (lastNanos < now - tickNanos) {
                    throw Guarantee.I_SESSION_EXPIRY.violation(
                            "leader %s has not pinged the follower on link %s since %s ns of its clock, and it is %s ns",
                            server.id(), link, lastNanos, now);
                }
            });
        }
    }
}
