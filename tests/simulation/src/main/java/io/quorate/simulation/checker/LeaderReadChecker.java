package io.quorate.simulation.checker;

import io.quorate.model.ErrorCode;
import io.quorate.model.ServerId;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.protocol.txn.Txn;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.Event;
import io.quorate.simulation.report.Guarantee;
import java.util.HashMap;
import java.util.Map;

/// A follower may commit before its leader, whose reads must not miss that txn. I-LEADER-READ.
/// That ends with the next epoch, which may commit further proposals of this leader.
final class LeaderReadChecker {
    private record Key(ServerId server, ConnectionId connection, int xid) {}

    private record Read(String path, TxnHistory committed) {}

    private final Map<Key, Read> reads = new HashMap<>();

    void onEvent(TrackedServer server, Event event, TxnHistory committed, EpochChecker epochs) {
        if (!(event instanceof Event.ClientRequest received)) {
            return;
        }
        Key key = new Key(server.id(), received.connection(), received.xid());
        reads.remove(key);
        if (received.request() instanceof Request.Watchable read
                && server.isEstablished()
                && !server.appliesAhead
                && server.epoch() == committed.epoch()
                && !epochs.hasEstablishedAfter(server.epoch())) {
            reads.put(key, new Read(String.valueOf(read.path()), committed));
        }
    }

    void onReply(TrackedServer server, ConnectionId connection, ServerMessage.Reply reply) {
        Read read = reads.remove(new Key(server.id(), connection, reply.xid()));
        if (read == null || (reply.error() != ErrorCode.OK && reply.error() != ErrorCode.NO_NODE)) {
            return;
        }
        for (TxnHistory at = read.committed(); at.zxid().isAfter(reply.zxid()); at = at.previous()) {
            if (at.txn().txn() instanceof Txn.ZnodeTxn change
                    && !(change instanceof Txn.Check)
                    && change.path().equals(read.path())) {
                throw Guarantee.I_LEADER_READ.violation(
                        "leader %s reads %s at %s, but %s was committed before", server, read.path(), reply.zxid(), at);
            }
        }
    }
}
