package io.quorate.replica.broadcast;

import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.PeerMessage.Expiry;
import io.quorate.replica.context.ServerContext;
import io.quorate.session.ExpiryTable;
import io.quorate.zab.quorum.Configurations;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Continues the session timeouts of the former leader. Every session starts with a full timeout, which is always safe.
/// Once a quorum has sent its tables, the newest of them applies to the sessions that have not been touched since.
final class Inheritance {
    private record Start(GlobalSessions sessions, Configurations configurations, long millis, boolean mayRestart) {}

    private final ServerContext context;
    private final Set<ServerId> senders = new TreeSet<>();

    /// The newest table so far, and who has sent it. As a rule all are equal, and this server's own serves.
    private ExpiryTable newest;

    private ServerId newestFrom;

    /// The end of the full timeout of each session that has not been touched in this epoch.
    private final Map<SessionId, Long> untouched = new LinkedHashMap<>();

    private @Nullable Start start;

    Inheritance(ServerContext context) {
        this.context = context;
        newest = context.expiries();
        newestFrom = context.settings().self();
    }

    /// Adds a part of a server's table. A server that has restarted has none.
    void add(ServerId server, PeerMessage.Expiries part) {
        if (part.epoch() > 0 && context.membership().configurations().isVoter(server)) {
            senders.add(server);
            if (newest.isOlderThan(part)) {
                newest = new ExpiryTable();
                newestFrom = server;
            }
            if (server.equals(newestFrom)) {
                newest.apply(part);
                part.sessions().keySet().stream()
                        .filter(session -> !context.history().tree().sessions().containsKey(session))
                        .forEach(newest::remove);
            }
        }
    }

    /// The epoch is established. Empties the own table.
    void start(ExpiryTable own, GlobalSessions sessions) {
        ServerId self = context.settings().self();
        if (own.hasEpoch() && context.membership().configurations().isVoter(self)) {
            senders.add(self);
        }
        ExpiryTable taken = own.take();
        newest = newestFrom.equals(self) ? taken : newest;
        long nowMillis = context.clock().nowMillis();
        // After a silence that ZooKeeper would have waited for, it would not have restarted the timeouts either.
        boolean mayRestart = !context.leaderTimeout().followsShortSilence();
        start = new Start(sessions, context.membership().configurations(), nowMillis, mayRestart);
        context.history().tree().sessions().forEach(entry -> {
            // Unlike a rounded time, this one changes with the first touch.
            long fullMillis = nowMillis + entry.getValue() + context.settings().sessionGraceMillis();
            sessions.setExpiry(entry.getKey(), fullMillis);
            untouched.put(entry.getKey(), fullMillis);
        });
    }

    void onTouched(SessionId session) {
        untouched.remove(session);
    }

    /// Applies the newest table if a quorum has sent one, and returns whether it did. A timeout restarts as in
    /// ZooKeeper, but only once between two touches.
    ///
    /// @param changes gets the new expiry times
    boolean tryComplete(Map<SessionId, Expiry> changes) {
        Start begun = start;
        if (begun == null || !begun.configurations().isQuorum(senders)) {
            return false;
        }
        untouched.forEach((session, fullMillis) -> {
            Expiry former = newest.continuedAt(session, begun.millis());
            if (former != null) {
                // A reconnect may have given the client a longer timeout than its createSession txn has.
                Expiry restarted = new Expiry(Math.max(fullMillis, former.atMillis()), true);
                Expiry expiry = begun.mayRestart() && !former.wasRestarted() ? restarted : former;
                begun.sessions().setExpiry(session, expiry.atMillis());
                changes.put(session, expiry);
            }
        });
        return true;
    }
}
