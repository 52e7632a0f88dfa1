package io.quorate.simulation.checker;

import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.Recovered;
import io.quorate.simulation.reference.Reference;
import io.quorate.simulation.reference.State;
import io.quorate.simulation.reference.ZnodeVersion;
import io.quorate.simulation.report.Guarantee;
import io.quorate.simulation.world.ServerView;
import io.quorate.simulation.world.SimulationListener;
import io.quorate.tree.Tree;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// I-SESSION-ID, I-SESSION-LIFE, I-EPHEMERAL: session ids are unique. A session's txns lie between its
/// createSession and its closeSession. Its ephemerals are deleted with it, at the same zxid on all servers.
///
/// I-LOCAL: a local session is valid only on its own server, until it ends there or that server stops. It owns
/// no znodes and has no closeSession txn. An upgradable session becomes global before it creates an ephemeral.
/// All sessions created in read-only mode are local; unless local sessions are enabled, they end when a leader
/// is elected.
final class SessionChecker implements SimulationListener, ConnectionTracker.HandshakeListener {
    private final ReferenceStates states;
    private final RoleTracker roles;
    private final Reference reference;
    private final boolean localSessions;
    private final List<SessionId> resumedWithoutTxn = new ArrayList<>();
    // Hash order cannot affect a run: nothing depends on the order of these.
    private final Map<SessionId, Zxid> proposed = new HashMap<>();
    private final Set<SessionId> created = new HashSet<>();
    private final Set<SessionId> alive = new HashSet<>();
    private final Set<SessionId> grantedIds = new HashSet<>();
    private final Map<SessionId, ServerId> local = new HashMap<>();
    private final Set<SessionId> rejectedAsLocal = new HashSet<>();
    private final Map<ServerId, Integer> applied = new HashMap<>();
    private final Map<ServerId, Tree> seen = new HashMap<>();

    SessionChecker(ReferenceStates states, RoleTracker roles, Reference reference) {
        this.states = states;
        this.roles = roles;
        this.reference = reference;
        localSessions = reference.hasLocalSessions();
    }

    // ---- ids

    @Override
    public void granted(ServerView server, ConnectionTracker.Handshake conversation, SessionId session) {
        if (conversation.isNew() && !grantedIds.add(session)) {
            throw Guarantee.I_SESSION_ID.violation(
                    "server %s grants session id %s, which was already used", server.id(), session);
        }
        if (!conversation.isNew() && !session.equals(conversation.requested())) {
            throw Guarantee.I_SESSION_ID.violation(
                    "server %s grants session %s to a client that requested %s",
                    server.id(), session, conversation.requested());
        }
        if (!created.contains(session)) {
            checkSessionWithoutTxn(server, conversation, session);
        }
    }

    private void checkSessionWithoutTxn(
            ServerView server, ConnectionTracker.Handshake conversation, SessionId session) {
        if (!localSessions && roles.before(server.id()).broadcasting()) {
            throw Guarantee.I_SESSION_LIFE.violation(
                    "server %s accepts session %s, which no txn has created", server.id(), session);
        }
        if (conversation.isNew()) {
            local.put(session, server.id());
            return;
        }
        if (!server.id().equals(local.get(session))) {
            resumedWithoutTxn.add(session);
        }
    }

    /// A leader revalidates a session while its upgrade is in flight, also in the step that proposes it.
    private void checkResumedSessions(ServerView server) {
        for (SessionId session : resumedWithoutTxn) {
            if (!proposed.containsKey(session)) {
                throw Guarantee.I_LOCAL.violation(
                        "server %s accepts session %s, which is not local to it", server.id(), session);
            }
        }
        resumedWithoutTxn.clear();
    }

    /// Whether the session is local to one server.
    boolean isLocal(SessionId session) {
        return local.containsKey(session);
    }

    @Override
    public void stopped(ServerView server, String why, boolean powerLost) {
        local.values().removeIf(server.id()::equals);
    }

    private void checkNewId(LoggedTxn txn) {
        SessionId session = txn.header().session();
        if (session.value() == 0 || session.value() == Long.MIN_VALUE) {
            throw Guarantee.I_SESSION_ID.violation("%s creates a session with the reserved id %s", txn, session);
        }
        Zxid before = proposed.putIfAbsent(session, txn.zxid());
        if (before != null && !before.equals(txn.zxid())) {
            throw Guarantee.I_SESSION_ID.violation(
                    "%s creates session %s, which %s has already created", txn, session, before);
        }
    }

    // ---- the order of txns

    /// @param before the state before the txn
    void commit(LoggedTxn txn, State before) {
        SessionId session = txn.header().session();
        switch (txn.txn()) {
            case Txn.CreateSession _ -> {
                checkNewId(txn);
                if (rejectedAsLocal.contains(session)) {
                    throw Guarantee.I_LOCAL.violation(
                            "%s upgrades session %s after its ephemeral create was rejected", txn, session);
                }
                local.remove(session);
                if (!created.add(session)) {
                    throw Guarantee.I_SESSION_LIFE.violation("%s creates session %s a second time", txn, session);
                }
                alive.add(session);
            }
            case Txn.CloseSession(List<String> listed) -> {
                if (!isRefusedSession(txn)) {
                    checkAlive(txn);
                }
                checkListed(txn, listed == null ? List.of() : listed, before);
                alive.remove(session);
            }
            // Requests of closed sessions also become error txns.
            case Txn.Failed(ErrorCode error) -> {
                if (error == ErrorCode.EPHEMERAL_ON_LOCAL_SESSION) {
                    rejectedAsLocal.add(session);
                }
            }
            case Txn.Delete(OpCode type, String _) when type == OpCode.DELETE_CONTAINER -> {}
            case Txn.Create create -> {
                if (create.ephemeral() && !alive.contains(session)) {
                    throw Guarantee.I_EPHEMERAL.violation(
                            "%s creates %s for session %s, which is not alive", txn, create.path(), session);
                }
                checkMayWrite(txn);
            }
            case Txn.Multi(List<Txn> members) -> {
                boolean owns = members.stream()
                        .anyMatch(part ->
                                part instanceof Txn.Create(var _, var _, var _, var _, boolean ephemeral, int _, long _)
                                        && ephemeral);
                if (owns) {
                    checkAlive(txn);
                }
                checkMayWrite(txn);
            }
            case Txn.Delete _, Txn.SetData _, Txn.SetAcl _, Txn.Check _ -> checkMayWrite(txn);
        }
    }

    /// {@link MemoryChecker} checks that there was no room for the session.
    private boolean isRefusedSession(LoggedTxn close) {
        return reference.hasMemoryLimit()
                && close.header().cxid() == 0
                && !created.contains(close.header().session());
    }

    /// A write of a local session may be committed after the session has ended.
    private void checkMayWrite(LoggedTxn txn) {
        SessionId session = txn.header().session();
        if (!localSessions || created.contains(session) || !grantedIds.contains(session)) {
            checkAlive(txn);
        }
    }

    private void checkAlive(LoggedTxn txn) {
        SessionId session = txn.header().session();
        if (!alive.contains(session)) {
            throw Guarantee.I_SESSION_LIFE.violation(
                    "%s belongs to session %s, which %s",
                    txn, session, created.contains(session) ? "is closed" : "no txn has created");
        }
    }

    private static void checkListed(LoggedTxn txn, List<String> listed, State before) {
        long session = txn.header().session().value();
        for (String path : listed) {
            ZnodeVersion entry = before.find(path);
            if (entry == null || entry.stat().ephemeralOwner() != session) {
                throw Guarantee.I_EPHEMERAL.violation("%s deletes %s, which the session does not own", txn, path);
            }
        }
    }

    // ---- servers

    @Override
    public void started(ServerView server, Recovered recovered) {
        applied.put(server.id(), states.countUpTo(recovered.tree().zxid()));
    }

    @Override
    public void stepped(ServerView server, Event event, List<Effect> effects) {
        for (Effect effect : effects) {
            if (effect instanceof Effect.Append(LoggedTxn txn) && txn.txn() instanceof Txn.CreateSession) {
                checkNewId(txn);
            } else if (effect instanceof Effect.LocalSessionExpired(SessionId session)) {
                local.remove(session);
            }
        }
        checkResumedSessions(server);
        if (!localSessions && roles.now(server.id()).state() != ServerState.LOOKING) {
            local.values().removeIf(server.id()::equals);
        }
        Tree tree = server.tree();
        if (tree == seen.put(server.id(), tree)) {
            return;
        }
        int before = applied.getOrDefault(server.id(), 0);
        boolean moved = before == states.count() || states.txn(before).zxid().isAtMost(tree.zxid());
        if (!moved || !states.isCommitted(tree.zxid())) {
            return;
        }
        int now = states.countUpTo(tree.zxid());
        applied.put(server.id(), now);
        for (int i = before; i < now; i++) {
            LoggedTxn txn = states.txn(i);
            if (txn.txn() instanceof Txn.CloseSession) {
                checkGone(server, tree, txn);
            }
        }
    }

    private static void checkGone(ServerView server, Tree tree, LoggedTxn txn) {
        SessionId session = txn.header().session();
        List<String> left = tree.ephemeralsOf(session).keyList();
        if (!left.isEmpty() || tree.sessions().containsKey(session)) {
            throw Guarantee.I_EPHEMERAL.violation(
                    "server %s at %s has applied %s, but still has the session or its ephemerals: %s",
                    server.id(), tree.zxid(), txn, left);
        }
    }
}
