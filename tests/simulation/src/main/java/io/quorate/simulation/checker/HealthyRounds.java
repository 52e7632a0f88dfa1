package io.quorate.simulation.checker;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.LinkId;
import io.quorate.simulation.world.ServerView;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Divides a leader's time into rounds in which everything that a request can wait for has worked.
/// A round takes at least half a tick. It ends when each active learner has answered a ping, and the
/// leader has applied a further txn and has no proposal left. So no write waits for its turn, the
/// leader has a quorum, and it does not drop writes for a handover.
final class HealthyRounds {
    /// Three such round trips confirm even a session of two ticks in time.
    private static final int PROMPT_PINGS_PER_TICK = 8;

    private static final class Link {
        final ServerId learner;
        /// When each unanswered ping was sent.
        final ArrayDeque<Long> pingNanos = new ArrayDeque<>();

        boolean active;
        boolean hasAnswered;

        Link(ServerId learner) {
            this.learner = learner;
        }
    }

    private final Map<LinkId, Link> links = new LinkedHashMap<>();
    private final long tickNanos;
    private Zxid logged = Zxid.ZERO;
    private Zxid startZxid = Zxid.ZERO;
    private long startNanos;
    private boolean disturbed;

    HealthyRounds(long tickNanos) {
        this.tickNanos = tickNanos;
    }

    void onLogged(Zxid zxid) {
        logged = zxid;
    }

    void onReceived(LinkId id, PeerMessage.FromLearner message, long nowNanos) {
        if (message instanceof PeerMessage.LearnerInfo info) {
            links.put(id, new Link(info.server()));
        } else if (message instanceof PeerMessage.LearnerPing) {
            Link link = links.get(id);
            if (link != null) {
                disturbed |= isLate(link, nowNanos);
                link.pingNanos.poll();
                link.hasAnswered = true;
            }
        }
    }

    void onSent(LinkId id, PeerMessage message, ServerView leader) {
        if (message instanceof PeerMessage.LeaderPing) {
            Link link = links.get(id);
            if (link != null && link.active) {
                link.pingNanos.add(leader.localNanos());
            }
        } else if (message instanceof PeerMessage.UpToDate) {
            Link link = links.get(id);
            if (link != null) {
                link.active = true;
                disturbed = true;
            }
        }
    }

    void onClosed(LinkId id) {
        Link link = links.remove(id);
        disturbed |= link != null && link.active;
    }

    void closeAll() {
        links.clear();
    }

    /// Whether a ping was answered late, or the active learners have changed, since the last call.
    boolean takeDisturbance() {
        boolean was = disturbed;
        disturbed = false;
        return was;
    }

    /// Ends the round if it is complete, and returns whether it did.
    boolean tryEnd(long nowNanos, Zxid applied) {
        if (nowNanos - startNanos < tickNanos / 2 || !applied.equals(logged) || applied.equals(startZxid)) {
            return false;
        }
        for (Link link : links.values()) {
            if (link.active && (!link.hasAnswered || isLate(link, nowNanos))) {
                return false;
            }
        }
        links.values().forEach(link -> link.hasAnswered = false);
        startNanos = nowNanos;
        startZxid = applied;
        return true;
    }

    private boolean isLate(Link link, long nowNanos) {
        Long sentNanos = link.pingNanos.peek();
        return sentNanos != null && nowNanos - sentNanos > tickNanos / PROMPT_PINGS_PER_TICK;
    }

    List<ServerId> learners() {
        return links.values().stream()
                .filter(link -> link.active)
                .map(link -> link.learner)
                .distinct()
                .toList();
    }
}
