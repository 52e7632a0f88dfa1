package io.quorate.simulation.checker;

import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.simulation.report.Guarantee;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Tracks the committed history, which all servers must converge to. I-QUORUM-COMMIT, I-DURABLE,
/// I-PRIMARY-INTEGRITY, I-ACKED, and I-PREFIX for commits.
final class CommitChecker {
    private final Collection<TrackedServer> servers;
    private final ConfigChainChecker chain;
    private final List<TxnHistory> committed = new ArrayList<>();
    private final Set<SessionId> sessions = new HashSet<>();
    private final List<Consumer<LoggedTxn>> listeners = new ArrayList<>();
    private TxnHistory last;

    private boolean localSessions;

    CommitChecker(Collection<TrackedServer> servers, ConfigChainChecker chain, TxnHistory beginning) {
        this.servers = servers;
        this.chain = chain;
        last = beginning;
    }

    /// Allows sessions without a createSession txn. {@link SessionChecker} checks those.
    void expectLocalSessions() {
        localSessions = true;
    }

    void listen(Consumer<LoggedTxn> listener) {
        listeners.add(listener);
    }

    /// The committed history.
    TxnHistory last() {
        return last;
    }

    int count() {
        return committed.size();
    }

    /// The first committed txn after the committed history `txnHistory`; null if there is none.
    @Nullable
    TxnHistory firstAfter(TxnHistory txnHistory) {
        return txnHistory.length < committed.size() ? committed.get(txnHistory.length) : null;
    }

    /// Called when a server announces that `txnHistory` is committed, or acts as if it were.
    void commit(TrackedServer by, TxnHistory txnHistory) {
        if (txnHistory.isCommitted()) {
            return;
        }
        if (!txnHistory.contains(last)) {
            throw Guarantee.I_PREFIX.violation(
                    "server %s commits %s, whose history lacks the committed txn %s", by, txnHistory, last);
        }
        QuorumRule quorum = chain.active();
        for (ConfigChainChecker.Activation link : chain.activationsBetween(last, txnHistory)) {
            checkQuorumHas(by, link.since(), quorum);
            checkQuorumHas(by, link.since(), link.voters());
            chain.active(link);
            quorum = link.voters();
        }
        checkQuorumHas(by, txnHistory, quorum);
        int first = committed.size();
        for (TxnHistory at = txnHistory; at != last; at = at.previous()) {
            committed.add(first, at);
        }
        last = txnHistory;
        for (int i = first; i < committed.size(); i++) {
            publish(by, committed.get(i));
        }
    }

    /// A quorum must have the history on disk.
    void checkQuorumHas(TrackedServer by, TxnHistory txnHistory, QuorumRule quorum) {
        if (!quorum.isQuorum(servers, server -> server.hasHeld(txnHistory))) {
            throw Guarantee.I_QUORUM_COMMIT.violation(
                    "server %s commits %s without a quorum: the disks hold %s, and the configuration is [%s]",
                    by, txnHistory, disks(), quorum.config().text());
        }
    }

    private void publish(TrackedServer by, TxnHistory txnHistory) {
        txnHistory.markCommitted(by.id(), by.nowNanos);
        LoggedTxn txn = txnHistory.txn();
        if (txn.txn() instanceof Txn.CreateSession) {
            sessions.add(txn.header().session());
        }
        listeners.forEach(listener -> listener.accept(txn));
    }

    /// Called when a leader establishes its epoch, which commits its history. The leader may learn this only
    /// after a quorum has moved to a later epoch; then its history must already be committed.
    void established(TrackedServer leader, TxnHistory history) {
        TxnHistory required = last;
        while (required.epoch() >= leader.epoch()) {
            required = required.previous();
        }
        if (!history.contains(required)) {
            TxnHistory missing = required;
            while (!history.contains(missing.previous())) {
                missing = missing.previous();
            }
            throw (missing.exposed ? Guarantee.I_PRIMARY_INTEGRITY : Guarantee.I_DURABLE)
                    .violation(
                            "server %s leads epoch %s with history %s, which lacks the committed txn %s; last committed: %s",
                            leader, leader.epoch(), history, missing, last);
        }
        if (required == last) {
            commit(leader, history);
        } else if (!history.isCommitted()) {
            throw Guarantee.I_DURABLE.violation(
                    "server %s leads epoch %s with the history %s, which a later epoch lacks: %s is committed",
                    leader, leader.epoch(), history, last);
        }
    }

    /// Called when a server's disk may have lost txns. Every quorum must still include a server that has the
    /// committed history.
    void checkDurable(TrackedServer changed) {
        chain.checkIntersect(servers, changed);
        if (chain.active()
                .isQuorum(
                        servers,
                        server -> !server.isDamaged() && !server.disk.history().contains(last))) {
            throw Guarantee.I_DURABLE.violation(
                    "%s is committed, but after a change on the disk of server %s a quorum lacks it: %s",
                    last, changed, disks());
        }
    }

    private List<String> disks() {
        return servers.stream()
                .map(server -> server + ": " + server.disk.history() + (server.isDamaged() ? " (damaged)" : ""))
                .toList();
    }

    // ---- messages to clients

    /// A message to a client may expose only committed state.
    void onSentToClient(TrackedServer server, ServerMessage message, ProposalChecker proposals) {
        switch (message) {
            case ServerMessage.Handshake(var response) -> {
                SessionId session = response.session();
                if (response.timeoutMillis() > 0 && !localSessions && !sessions.contains(session)) {
                    throw Guarantee.I_ACKED.violation(
                            "server %s grants a client session %s, whose creation is not committed", server, session);
                }
            }
            case ServerMessage.Reply(int xid, Zxid zxid, var _, var _) ->
                checkExposed(server, zxid, "reply to request " + xid, proposals);
            case ServerMessage.Notification(var type, String _, Zxid zxid) ->
                checkExposed(server, zxid, type.name(), proposals);
        }
    }

    /// A leader without learners may commit, tell its clients and step down in one step.
    void onSentByFormerLeader(TrackedServer server, ServerMessage message, ProposalChecker proposals) {
        Zxid zxid = zxidOf(message);
        if (zxid.value() > 0) {
            commit(server, proposals.require(zxid, "tells a client of", server));
        }
    }

    static Zxid zxidOf(ServerMessage message) {
        return switch (message) {
            case ServerMessage.Handshake _ -> Zxid.ZERO;
            case ServerMessage.Reply reply -> reply.zxid();
            case ServerMessage.Notification notification -> notification.zxid();
        };
    }

    private void checkExposed(TrackedServer server, Zxid zxid, String where, ProposalChecker proposals) {
        if (zxid.value() <= 0) {
            return;
        }
        TxnHistory txnHistory = proposals.find(zxid);
        if (txnHistory == null || !txnHistory.isCommitted()) {
            throw Guarantee.I_ACKED.violation(
                    "server %s sends a client zxid %s (%s), but the last committed zxid is %s",
                    server, zxid, where, last);
        }
        txnHistory.exposed = true;
    }
}
