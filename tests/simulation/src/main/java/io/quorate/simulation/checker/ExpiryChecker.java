package io.quorate.simulation.checker;

import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.simulation.report.Guarantee;
import io.quorate.simulation.world.ServerView;
import io.quorate.simulation.world.SimulationListener;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// I-SESSION-EXPIRY on the leader. Only an established leader expires sessions. It waits for the whole timeout
/// on its own clock, counted from the session's last known activity or from the start of its leadership. If it has
/// been sent the expiry times of a former leader, those may apply until the next activity; I-ONE-OWNER checks them.
///
/// {@link TouchReportChecker} and {@link PingChecker} check that each activity reaches the leader in time.
final class ExpiryChecker implements SimulationListener, ConnectionTracker.HandshakeListener {
    /// How late a session may expire: the deadline is rounded up to a tick, and the clock is read only
    /// periodically.
    private static final int GRACE_TICKS = 3;

    /// A request to resume a session, from a learner's link or, without a link, from the leader's own client.
    private record Resumption(@Nullable LinkId link, SessionId session) {}

    /// The leader decides when a request arrives, but may reply only after a commit.
    private record Decision(long atNanos, boolean alive) {}

    private final RoleTracker roles;
    private final ConnectionTracker conversations;
    private final long graceNanos;
    private final int minTimeoutMillis;
    // Hash order cannot affect a run: nothing depends on the order of these.
    private final Set<LinkId> learners = new HashSet<>();
    /// The earliest expiry time of each session; empty unless the server leads.
    private final Map<SessionId, Long> deadlines = new HashMap<>();
    private final Map<Resumption, ArrayDeque<Decision>> decisions = new HashMap<>();

    /// A connect request renews its session even if the client leaves before the reply. A shorter timeout does not
    /// shorten the time that the session had left.
    private final Map<SessionId, Long> mayLiveUntil = new HashMap<>();

    /// Whether the server may have expiry times of a former leader.
    private boolean isHeir;
    /// The deadlines that those times may shorten.
    private Map<SessionId, Long> inheritedDeadlines = Map.of();
    /// The time that those sessions had left. After a reconnect it may exceed the timeout in the createSession txn.
    private final Map<SessionId, Long> inheritedNanos = new HashMap<>();
    /// What this server has announced as the leader. It may be its own successor.
    private final Map<SessionId, Long> announcedNanos = new HashMap<>();
    private long ledAtNanos;
    private boolean hasLed;
    private long nowNanos;

    ExpiryChecker(RoleTracker roles, ConnectionTracker conversations, int tickMillis) {
        this.roles = roles;
        this.conversations = conversations;
        minTimeoutMillis = 2 * tickMillis;
        this.graceNanos = TimeUnit.MILLISECONDS.toNanos((long) GRACE_TICKS * tickMillis);
    }

    @Override
    public void stopped(ServerView server, String why, boolean powerLost) {
        nowNanos = 0;
        mayLiveUntil.clear();
        learners.clear();
        endLeadership();
    }

    private void endLeadership() {
        deadlines.clear();
        decisions.clear();
        announcedNanos.forEach((session, nanos) -> inheritedNanos.merge(session, nanos, Math::max));
        announcedNanos.clear();
    }

    @Override
    public void stepped(ServerView server, Event event, List<Effect> effects) {
        ServerId id = server.id();
        if (event instanceof Event.Tick tick) {
            allowForPause(tick.nowNanos() - nowNanos);
            nowNanos = tick.nowNanos();
        }
        if (event instanceof Event.FromLearner(var _, PeerMessage.FormerExpiries(var part))) {
            inherit(part);
        } else if (event instanceof Event.FromLeader(var _, PeerMessage.Expiries part)) {
            inherit(part);
        }
        if (roles.before(id).isLeading()) {
            touch(server, event, effects);
        } else if (roles.now(id).isLeading()) {
            server.tree().sessions().forEach(session -> deadlines.put(session.getKey(), deadline(session.getValue())));
            boolean inherits = isHeir || (hasLed && server.configurations().isQuorum(List.of(id)));
            inheritedDeadlines = inherits ? Map.copyOf(deadlines) : Map.of();
            hasLed = true;
            ledAtNanos = nowNanos;
        }
        links(id, event, effects);
        for (Effect effect : effects) {
            if (effect instanceof Effect.SessionExpired(SessionId session, int _)) {
                checkExpiry(server, session);
            } else if (effect instanceof Effect.Append(LoggedTxn txn)
                    && (roles.before(id).isLeading() || roles.now(id).isLeading())) {
                proposed(server, event, txn);
            } else if (effect instanceof Effect.SendToPeer(LinkId link, PeerMessage.Revalidated reply)) {
                onRevalidated(server, link, reply);
            } else if (effect instanceof Effect.SendToPeer(LinkId _, PeerMessage.Expiries part)) {
                addRemaining(part, announcedNanos);
            }
        }
        if (!roles.now(id).isLeading()) {
            endLeadership();
        }
    }

    /// Timeouts run only while the leader has contact with a quorum. A leader that runs gets two ticks per `tickTime`.
    private void allowForPause(long gapNanos) {
        if (gapNanos > graceNanos / GRACE_TICKS) {
            deadlines.forEach((session, deadline) -> mayLiveUntil.put(
                    session, Math.max(deadline, mayLiveUntil.getOrDefault(session, deadline)) + gapNanos));
        }
    }

    private void inherit(PeerMessage.Expiries part) {
        isHeir = true;
        addRemaining(part, inheritedNanos);
    }

    private static void addRemaining(PeerMessage.Expiries part, Map<SessionId, Long> remainingNanos) {
        part.sessions()
                .forEach((session, expiry) -> remainingNanos.merge(
                        session, TimeUnit.MILLISECONDS.toNanos(expiry.atMillis() - part.clockMillis()), Math::max));
    }

    // ---- session activity

    private long deadline(int timeoutMillis) {
        return nowNanos + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    }

    private void touch(ServerView server, Event event, List<Effect> effects) {
        if (event instanceof Event.ClientRequest(var connection, int _, var _, boolean isBacklog) && !isBacklog) {
            ConnectionTracker.Handshake on = conversations.on(server.id(), connection);
            if (on != null && on.granted() != null && roles.before(server.id()).serving()) {
                touch(on.granted(), on.timeoutMillis());
            }
        } else if (event instanceof Event.ClientHandshake handshake) {
            onHandshake(handshake, effects);
        } else if (event instanceof Event.FromLearner(LinkId link, PeerMessage.FromLearner message)
                && learners.contains(link)) {
            if (message instanceof PeerMessage.LearnerPing(var _, var touched)) {
                touched.forEach(this::touch);
            } else if (message instanceof PeerMessage.Renew(var touched)) {
                touched.forEach(this::touch);
            } else if (message instanceof PeerMessage.Revalidate(SessionId session, int timeoutMillis)) {
                decide(new Resumption(link, session), effects);
                touch(session, timeoutMillis);
            }
        }
    }

    @Override
    public void granted(ServerView server, ConnectionTracker.Handshake conversation, SessionId session) {
        // The timeout of a new session starts with its createSession txn.
        if (!conversation.isNew() && roles.before(server.id()).isLeading()) {
            ArrayDeque<Decision> made = decisions.remove(new Resumption(null, session));
            // Without a decision, the request was held until this server began to serve.
            if (made != null) {
                Decision decision = made.getLast();
                checkAlive(server, session, decision);
                long deadline = decision.atNanos() + TimeUnit.MILLISECONDS.toNanos(conversation.timeoutMillis());
                boolean isLatestActivity = decision.atNanos() == nowNanos;
                keepRemainingTime(session);
                deadlines.computeIfPresent(
                        session, (_, known) -> isLatestActivity ? deadline : Math.max(known, deadline));
            }
        }
    }

    private void onHandshake(Event.ClientHandshake handshake, List<Effect> effects) {
        SessionId session = handshake.request().session();
        boolean rejected = effects.stream()
                .anyMatch(effect -> effect instanceof Effect.CloseConnection close
                        && close.connection().equals(handshake.connection()));
        if (!rejected && !session.equals(SessionId.NONE)) {
            decide(new Resumption(null, session), effects);
            int timeoutMillis = Math.max(handshake.request().timeoutMillis(), minTimeoutMillis);
            mayLiveUntil.merge(session, deadline(timeoutMillis), Math::max);
        }
    }

    private void decide(Resumption resumption, List<Effect> effects) {
        // The leader first proposes the session's waiting writes, which may include its upgrade.
        boolean isCreated = effects.stream()
                .anyMatch(effect -> effect instanceof Effect.Append(LoggedTxn txn)
                        && txn.txn() instanceof Txn.CreateSession
                        && txn.header().session().equals(resumption.session()));
        Decision decision = new Decision(nowNanos, isCreated || deadlines.containsKey(resumption.session()));
        decisions.computeIfAbsent(resumption, _ -> new ArrayDeque<>()).add(decision);
    }

    private void onRevalidated(ServerView leader, LinkId link, PeerMessage.Revalidated reply) {
        ArrayDeque<Decision> made = decisions.get(new Resumption(link, reply.session()));
        Decision decision = made == null ? null : made.poll();
        if (decision != null && reply.valid()) {
            checkAlive(leader, reply.session(), decision);
        }
    }

    private static void checkAlive(ServerView leader, SessionId session, Decision decision) {
        if (!decision.alive()) {
            throw Guarantee.I_SESSION_LIFE.violation(
                    "leader %s revalidates session %s, which is closed", leader.id(), session);
        }
    }

    private void touch(SessionId session, int timeoutMillis) {
        keepRemainingTime(session);
        deadlines.replace(session, deadline(timeoutMillis));
    }

    private void keepRemainingTime(SessionId session) {
        Long deadline = deadlines.get(session);
        if (deadline != null) {
            mayLiveUntil.merge(session, deadline, Math::max);
        }
    }

    private void links(ServerId id, Event event, List<Effect> effects) {
        if (event instanceof Event.LearnerConnected(LinkId link)
                && roles.before(id).state() == ServerState.LEADING) {
            learners.add(link);
        } else if (event instanceof Event.LinkLost(LinkId link)) {
            learners.remove(link);
        }
        for (Effect effect : effects) {
            if (effect instanceof Effect.CloseLink(LinkId link)) {
                learners.remove(link);
            }
        }
    }

    // ---- expiry

    private void proposed(ServerView server, Event event, LoggedTxn txn) {
        SessionId session = txn.header().session();
        if (txn.txn() instanceof Txn.CreateSession(int timeoutMillis)) {
            deadlines.put(session, deadline(timeoutMillis));
        } else if (txn.txn() instanceof Txn.CloseSession) {
            // A new leader first closes the missing sessions of ephemeral znodes.
            if (!isRequested(txn, event)
                    && roles.before(server.id()).isLeading()
                    && (deadlines.containsKey(session) || !mayRefuse(server, session))) {
                checkExpiry(server, session);
            }
            deadlines.remove(session);
        }
    }

    /// A leader without room refuses a new session with a closeSession txn, and counts that as a refused write.
    private static boolean mayRefuse(ServerView leader, SessionId session) {
        return !leader.tree().sessions().containsKey(session)
                && leader.status().memory().refusedWrites() > 0;
    }

    /// Whether a client has requested the closeSession txn that `event` led to. A held request is proposed in a later
    /// step; its txn has the request's xid.
    static boolean isRequested(LoggedTxn close, Event event) {
        Request request = null;
        if (event instanceof Event.ClientRequest(var _, int _, Request own, boolean _)) {
            request = own;
        } else if (event instanceof Event.FromLearner(var _, PeerMessage.Forward forward)) {
            request = forward.request();
        }
        return close.header().cxid() != 0 || (request != null && request.op() == OpCode.CLOSE_SESSION);
    }

    private void checkExpiry(ServerView server, SessionId session) {
        if (!roles.before(server.id()).isLeading()) {
            throw Guarantee.I_SESSION_EXPIRY.violation(
                    "server %s expires session %s, but is not an established leader", server.id(), session);
        }
        Long notBefore = deadlines.get(session);
        boolean isInherited = notBefore != null && notBefore.equals(inheritedDeadlines.get(session));
        if (notBefore == null || (nowNanos < notBefore && !isInherited)) {
            throw Guarantee.I_SESSION_EXPIRY.violation(
                    "leader %s expires session %s at %s ns of its clock; %s",
                    server.id(), session, nowNanos, describe(notBefore));
        }
    }

    private static String describe(@Nullable Long notBefore) {
        return notBefore == null ? "the session is closed or unknown" : "it lives until " + notBefore + " ns";
    }

    @Override
    public void ended(Iterable<? extends ServerView> servers) {
        for (ServerView server : servers) {
            if (!server.isUp()) {
                continue;
            }
            // Iterate in session order, so that the message is deterministic.
            server.tree().sessions().keys().forEach(session -> {
                Long notBefore = deadlines.get(session);
                long renewedUntil = mayLiveUntil.getOrDefault(session, Long.MIN_VALUE);
                if (inheritedDeadlines.containsKey(session)) {
                    renewedUntil = Math.max(renewedUntil, ledAtNanos + inheritedNanos.getOrDefault(session, 0L));
                }
                if (notBefore != null && Math.max(notBefore, renewedUntil) + graceNanos < nowNanos) {
                    throw Guarantee.I_SESSION_EXPIRY.violation(
                            "session %s should have expired at %s ns on the clock of leader %s, but is alive at %s ns",
                            session, notBefore, server.id(), nowNanos);
                }
            });
        }
    }
}
