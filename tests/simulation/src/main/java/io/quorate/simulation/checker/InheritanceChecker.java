package io.quorate.simulation.checker;

import io.quorate.model.SessionId;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.PeerMessage.Expiries;
import io.quorate.protocol.peer.PeerMessage.Expiry;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.simulation.report.Guarantee;
import io.quorate.simulation.world.ServerView;
import io.quorate.simulation.world.SimulationListener;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// I-ONE-OWNER at one server: a new leader does not continue a timeout from a table that is older
/// than its own, as that may lack a confirmed renewal. Clients seldom show this fault, because
/// their next request replaces the wrong time.
final class InheritanceChecker implements SimulationListener {
    private static final Comparator<Expiries> AGE =
            Comparator.comparingLong(Expiries::epoch).thenComparingLong(Expiries::sequence);

    private static final class Table {
        final Map<SessionId, Expiry> sessions = new HashMap<>();
        Expiries last = new Expiries(0, 0, 0, Map.of());

        void add(Expiries packet) {
            sessions.putAll(packet.sessions());
            last = packet;
        }

        long remainingMillis(SessionId session) {
            Expiry expiry = sessions.get(session);
            return expiry == null ? Long.MAX_VALUE : expiry.atMillis() - last.clockMillis();
        }
    }

    private final RoleTracker roles;

    /// The server's own table, and those of its learners. Hash order cannot affect the result.
    private final Map<LinkId, Table> tables = new HashMap<>();

    /// The key of its own table. A former leader has none here, as no packet shows its last changes.
    private @Nullable LinkId leaderLink;

    private long nowMillis;
    private long establishedMillis;

    InheritanceChecker(RoleTracker roles) {
        this.roles = roles;
    }

    @Override
    public void stepped(ServerView server, Event event, List<Effect> effects) {
        if (event instanceof Event.Tick(long nowNanos, long _)) {
            nowMillis = TimeUnit.NANOSECONDS.toMillis(nowNanos);
        } else if (event instanceof Event.LeaderConnected(LinkId link)) {
            tables.clear();
            leaderLink = link;
        } else if (event instanceof Event.FromLeader(LinkId link, Expiries packet)
                && roles.before(server.id()).isFollowing()) {
            tables.computeIfAbsent(link, _ -> new Table()).add(packet);
        } else if (event instanceof Event.FromLearner(LinkId link, PeerMessage.FormerExpiries(Expiries packet))) {
            tables.computeIfAbsent(link, _ -> new Table()).add(packet);
        }
        if (roles.now(server.id()).isLeading()) {
            onLeaderStep(server, effects);
        } else if (roles.before(server.id()).isLeading()) {
            tables.clear();
        }
    }

    private void onLeaderStep(ServerView server, List<Effect> effects) {
        if (roles.hasEnteredBroadcast(server.id())) {
            establishedMillis = nowMillis;
        }
        Table own = tables.get(leaderLink);
        for (Effect effect : effects) {
            if (own != null && effect instanceof Effect.SendToPeer(var _, Expiries packet)) {
                packet.sessions().forEach((session, expiry) -> check(server, own, session, expiry));
            }
        }
    }

    private void check(ServerView server, Table own, SessionId session, Expiry expiry) {
        long grantedMillis = expiry.atMillis() - establishedMillis;
        Integer timeoutMillis = server.tree().sessions().get(session);
        if (timeoutMillis != null
                && grantedMillis < timeoutMillis
                && tables.values().stream()
                        .filter(table -> AGE.compare(table.last, own.last) >= 0)
                        .allMatch(table -> grantedMillis < table.remainingMillis(session))) {
            throw Guarantee.I_ONE_OWNER.violation(
                    "new leader %s leaves session %s %s ms, less than its own table or any newer one",
                    server.id(), session, grantedMillis);
        }
    }
}
