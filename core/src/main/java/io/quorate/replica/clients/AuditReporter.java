package io.quorate.replica.clients;

import io.quorate.model.ErrorCode;
import io.quorate.model.EventType;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.replica.Audit;
import io.quorate.replica.Effect;
import io.quorate.replica.Settings;
import io.quorate.replica.state.Outbox;
import io.quorate.tree.Applied;
import io.quorate.tree.Change;
import io.quorate.tree.TxnResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Reports client operations for the audit log, if auditing is enabled.
final class AuditReporter {
    private final Settings settings;
    private final Outbox outbox;

    /// Clients that disconnected with writes in flight, by session.
    private final Map<SessionId, List<Client>> gone = new HashMap<>();

    AuditReporter(Settings settings, Outbox outbox) {
        this.settings = settings;
        this.outbox = outbox;
    }

    private Audit wanted() {
        return settings.service().audit();
    }

    /// @param result the txn's result, or null if the request created no txn
    void answered(Client client, Request request, ErrorCode error, @Nullable TxnResult result) {
        if (tells(request.op())) {
            List<String> users =
                    client.identities().stream().map(settings.auth()::userName).toList();
            outbox.emit(new Effect.Answered(client.session(), users, client.address(), request, error, result));
        }
    }

    private boolean tells(OpCode op) {
        return switch (op.kind()) {
            case WRITE -> wanted() != Audit.NOTHING && op != OpCode.CLOSE_SESSION;
            case READ -> wanted() == Audit.READS_AS_WELL;
            case BARRIER, SESSION, INTERNAL -> false;
        };
    }

    /// The outcome of writes in flight is still reported, so that a client cannot hide a write by disconnecting.
    void left(Client client) {
        if (wanted() != Audit.NOTHING && hasWritesUnderWay(client)) {
            gone.computeIfAbsent(client.session(), ignored -> new ArrayList<>()).add(client);
        }
    }

    private static boolean hasWritesUnderWay(Client client) {
        return client.queue().stream().anyMatch(Client.Waiting::awaitsTxn);
    }

    /// Called when the server stops serving: it will not learn the outcome of the writes in flight.
    void forget() {
        gone.clear();
    }

    /// Called before the txn's client gets its reply.
    void committed(LoggedTxn txn, Applied applied) {
        if (wanted() == Audit.NOTHING) {
            return;
        }
        SessionId session = txn.header().session();
        List<Client> left = gone.getOrDefault(session, new ArrayList<>());
        for (Client client : left) {
            Client.Waiting asked = take(client, txn.header().cxid());
            if (asked != null) {
                answered(client, asked.request(), applied.result().error(), applied.result());
            }
        }
        left.removeIf(client -> !hasWritesUnderWay(client));
        if (txn.txn() instanceof Txn.CloseSession) {
            gone.remove(session);
            ended(session, applied);
        }
    }

    private static Client.@Nullable Waiting take(Client client, int cxid) {
        for (Client.Waiting waiting : client.queue()) {
            if (waiting.awaitsTxn() && waiting.xid() == cxid) {
                client.queue().remove(waiting);
                return waiting;
            }
        }
        return null;
    }

    private void ended(SessionId session, Applied end) {
        List<String> gone = end.changes().stream()
                .filter(change -> change.type() == EventType.DELETED)
                .map(Change::path)
                .toList();
        if (!gone.isEmpty()) {
            outbox.emit(new Effect.EphemeralsGone(session, gone));
        }
    }
}
