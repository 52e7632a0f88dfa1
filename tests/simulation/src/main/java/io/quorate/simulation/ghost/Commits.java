package io.quorate.simulation.ghost;

import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.simulation.report.Violation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Tracks the committed history, which all servers must converge to. I-QUORUM-COMMIT, I-DURABLE,
/// I-PRIMARY-INTEGRITY, I-ACKED, and I-PREFIX for commits.
final class Commits {
    private final Collection<Subject> servers;
    private final Chain chain;
    private final List<Past> committed = new ArrayList<>();
    private final Set<SessionId> sessions = new HashSet<>();
    private final List<Consumer<LoggedTxn>> listeners = new ArrayList<>();
    private Past last;

    private boolean localSessions;

    Commits(Collection<Subject> servers, Chain chain, Past beginning) {
        this.servers = servers;
        this.chain = chain;
        last = beginning;
    }

    /// Allows sessions without a createSession txn. {@link SessionWitness} checks those.
    void expectLocalSessions() {
        localSessions = true;
    }

    void listen(Consumer<LoggedTxn> listener) {
        listeners.add(listener);
    }

    /// The committed history.
    Past last() {
        return last;
    }

    int count() {
        return committed.size();
    }

    /// The first committed txn after the committed history `past`; null if there is none.
    @Nullable
    Past firstAfter(Past past) {
        return past.length() < committed.size() ? committed.get(past.length()) : null;
    }

    /// Called when a server announces that `past` is committed, or acts as if it were.
    void commit(Subject by, Past past) {
        if (past.isCommitted()) {
            return;
        }
        if (!past.contains(last)) {
            throw new Violation(
                    "I-PREFIX", "server %s commits %s, whose history lacks the committed txn %s", by, past, last);
        }
        Voters deciding = chain.inForce();
        for (Chain.Link link : chain.links(last, past)) {
            checkHeld(by, link.since(), deciding);
            checkHeld(by, link.since(), link.voters());
            chain.inForce(link);
            deciding = link.voters();
        }
        checkHeld(by, past, deciding);
        int first = committed.size();
        for (Past at = past; at != last; at = at.before()) {
            committed.add(first, at);
        }
        last = past;
        for (int i = first; i < committed.size(); i++) {
            publish(by, committed.get(i));
        }
    }

    /// A quorum must have the history on disk.
    void checkHeld(Subject by, Past past, Voters deciding) {
        if (!deciding.isQuorum(servers, server -> server.hasHeld(past))) {
            throw new Violation(
                    "I-QUORUM-COMMIT",
                    "server %s commits %s without a quorum: the disks hold %s, and the configuration is [%s]",
                    by,
                    past,
                    histories(),
                    deciding.config().text());
        }
    }

    private void publish(Subject by, Past past) {
        past.committed(by.id(), by.nowNanos());
        LoggedTxn txn = past.txn();
        if (txn.txn() instanceof Txn.CreateSession) {
            sessions.add(txn.header().session());
        }
        listeners.forEach(listener -> listener.accept(txn));
    }

    /// Called when a leader establishes its epoch, which commits its history. The leader may learn this only
    /// after a quorum has moved to a later epoch; then its history must already be committed.
    void established(Subject leader, Past history) {
        Past required = last;
        while (required.epoch() >= leader.epoch()) {
            required = required.before();
        }
        if (!history.contains(required)) {
            Past missing = required;
            while (!history.contains(missing.before())) {
                missing = missing.before();
            }
            throw new Violation(
                    missing.isSeen() ? "I-PRIMARY-INTEGRITY" : "I-DURABLE",
                    "server %s leads epoch %s with history %s, which lacks the committed txn %s; last committed: %s",
                    leader,
                    leader.epoch(),
                    history,
                    missing,
                    last);
        }
        if (required == last) {
            commit(leader, history);
        } else if (!history.isCommitted()) {
            throw new Violation(
                    "I-DURABLE",
                    "server %s leads epoch %s with the history %s, which a later epoch lacks: %s is committed",
                    leader,
                    leader.epoch(),
                    history,
                    last);
        }
    }

    /// Called when a server's disk may have lost txns. Every quorum must still include a server that has the
    /// committed history.
    void checkDurable(Subject changed) {
        chain.checkIntersect(servers, changed);
        if (chain.inForce()
                .isQuorum(
                        servers,
                        server ->
                                !server.isDamaged() && !server.shelf().history().contains(last))) {
            throw new Violation(
                    "I-DURABLE",
                    "%s is committed, but after a change on the disk of server %s a quorum lacks it: %s",
                    last,
                    changed,
                    histories());
        }
    }

    private String histories() {
        StringBuilder text = new StringBuilder();
        for (Subject server : servers) {
            text.append(text.isEmpty() ? "" : ", ")
                    .append(server)
                    .append(": ")
                    .append(server.shelf().history())
                    .append(server.isDamaged() ? " (damaged)" : "");
        }
        return text.toString();
    }

    // ---- messages to clients

    /// A message to a client may expose only committed state.
    void said(Subject server, ServerMessage message, Proposals proposals) {
        switch (message) {
            case ServerMessage.Handshake(var response) -> {
                SessionId session = response.session();
                if (response.timeoutMillis() > 0 && !localSessions && !sessions.contains(session)) {
                    throw new Violation(
                            "I-ACKED",
                            "server %s grants a client session %s, whose creation is not committed",
                            server,
                            session);
                }
            }
            case ServerMessage.Reply(int xid, Zxid zxid, var _, var _) ->
                shown(server, zxid, "reply to request " + xid, proposals);
            case ServerMessage.Notification(var type, String _, Zxid zxid) ->
                shown(server, zxid, type.name(), proposals);
        }
    }

    private void shown(Subject server, Zxid zxid, String where, Proposals proposals) {
        if (zxid.value() <= 0) {
            return;
        }
        Past past = proposals.find(zxid);
        if (past == null || !past.isCommitted()) {
            throw new Violation(
                    "I-ACKED",
                    "server %s sends a client zxid %s (%s), but the last committed zxid is %s",
                    server,
                    zxid,
                    where,
                    last);
        }
        past.seen();
    }
}
