package io.quorate.simulation.zookeeper;

import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.protocol.client.Request;
import io.quorate.replica.LinkId;
import io.quorate.tree.Tree;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The session tracker of a model leader: the expiry time and the owning server of each session.
final class ModelSessions {
    private static final class Session {
        private final int timeoutMillis;
        private long expiresAtMillis;
        private @Nullable LinkId owner;
        private boolean closing;

        Session(int timeoutMillis) {
            this.timeoutMillis = timeoutMillis;
        }
    }

    private final int tickMillis;
    private final Map<SessionId, Session> sessions = new LinkedHashMap<>();

    ModelSessions(int tickMillis) {
        this.tickMillis = tickMillis;
    }

    void begin(Tree tree, long nowMillis) {
        tree.sessions().forEach(entry -> add(entry.getKey(), entry.getValue(), nowMillis));
    }

    private Session add(SessionId id, int timeoutMillis, long nowMillis) {
        Session session = sessions.computeIfAbsent(id, _ -> new Session(timeoutMillis));
        touch(id, nowMillis);
        return session;
    }

    boolean touch(SessionId id, long nowMillis) {
        Session session = sessions.get(id);
        if (session == null || session.closing) {
            return false;
        }
        // Sessions expire in batches, once per tick.
        session.expiresAtMillis = (nowMillis + session.timeoutMillis) / tickMillis * tickMillis + tickMillis;
        return true;
    }

    /// Makes the learner on `link` the session's owner. Returns whether the session is alive.
    boolean claim(SessionId id, LinkId link, long nowMillis) {
        boolean alive = touch(id, nowMillis);
        Session session = sessions.get(id);
        if (alive && session != null) {
            session.owner = link;
        }
        return alive;
    }

    ErrorCode checkSession(SessionId id, Request request, LinkId from, long nowMillis) {
        if (request instanceof Request.CreateSession(int timeoutMillis)) {
            add(id, timeoutMillis, nowMillis).owner = from;
            return ErrorCode.OK;
        }
        Session session = sessions.get(id);
        if (session == null || session.closing) {
            return ErrorCode.SESSION_EXPIRED;
        }
        if (session.owner == null) {
            session.owner = from;
        }
        boolean moved = !from.equals(session.owner) && request.op() != OpCode.CLOSE_SESSION;
        return moved ? ErrorCode.SESSION_MOVED : ErrorCode.OK;
    }

    List<SessionId> expired(long nowMillis) {
        return sessions.entrySet().stream()
                .filter(entry -> !entry.getValue().closing && entry.getValue().expiresAtMillis <= nowMillis)
                .map(Map.Entry::getKey)
                .toList();
    }

    int timeoutMillis(SessionId id) {
        Session session = sessions.get(id);
        return session == null ? 0 : session.timeoutMillis;
    }

    void closing(SessionId id) {
        Session session = sessions.get(id);
        if (session != null) {
            session.closing = true;
        }
    }

    void closed(SessionId id) {
        sessions.remove(id);
    }
}
