package io.quorate.simulation.history;

import io.quorate.model.Identity;
import io.quorate.model.OpCode;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One client request, and its txn if that is known.
final class Operation {
    final ConnectionHistory connectionHistory;
    final int xid;
    final Request request;
    final Zxid minZxid;
    final int writeNumber;
    final List<Identity> identities;
    /// The request's txn; null until it is known.
    CommittedTxns.@Nullable Commit commit;

    /// @param minZxid the newest zxid that any client had seen when the request was sent
    /// @param writeNumber the index among the writes of its connection, from 0; -1 if the request creates no
    ///     txn
    /// @param identities the identities from the connection's earlier auth requests
    Operation(
            ConnectionHistory connectionHistory,
            ClientEvent.RequestSent invoked,
            Zxid minZxid,
            int writeNumber,
            List<Identity> identities) {
        this.connectionHistory = connectionHistory;
        this.xid = invoked.xid();
        this.request = invoked.request();
        this.minZxid = minZxid;
        this.writeNumber = writeNumber;
        this.identities = identities;
    }

    /// Whether the request creates a txn, which may be an error txn.
    static boolean becomesTxn(Request request) {
        boolean mayBeRefusedAtOnce = request instanceof Request.Malformed && request.op() != OpCode.MULTI;
        return request.op().kind() == OpCode.Kind.WRITE && !mayBeRefusedAtOnce;
    }

    boolean isWrite() {
        return writeNumber >= 0;
    }

    @Override
    public String toString() {
        return request + " (xid " + xid + ") of " + connectionHistory;
    }
}
