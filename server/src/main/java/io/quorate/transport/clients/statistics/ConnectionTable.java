package io.quorate.transport.clients.statistics;

import io.quorate.metrics.Distribution;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.replica.ConnectionId;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A snapshot of the client connections, for operators and monitoring.
///
/// @param closed how many connections the server has closed, by reason
public record ConnectionTable(List<Row> rows, Totals totals, Map<CloseReason, Long> closed, Limits limits) {
    public ConnectionTable {
        rows = List.copyOf(rows);
        closed = Map.copyOf(closed);
    }

    /// The traffic since the start or the last reset, including closed connections.
    ///
    /// @param latencies in microseconds, for each operation that has occurred
    /// @param operations the count of each operation, without failed writes
    public record Totals(
            long received,
            long sent,
            int outstanding,
            int connections,
            Map<OpCode, Distribution> latencies,
            Map<OpCode, Long> operations,
            Sizes replies,
            Volume volume) {
        public Totals {
            latencies = Map.copyOf(latencies);
            operations = Map.copyOf(operations);
        }
    }

    /// Total sizes in bytes.
    public record Volume(long requests, long replies, long notifications) {}

    /// Reply sizes in bytes; -1 before the first reply.
    public record Sizes(int last, int min, int max) {
        public static final Sizes NONE = new Sizes(-1, -1, -1);

        public Sizes merge(Sizes others) {
            if (last < 0 || others.last < 0) {
                return last < 0 ? others : this;
            }
            return new Sizes(last, Math.min(min, others.min), Math.max(max, others.max));
        }
    }

    /// Statistics of handshakes and throttling since the start.
    ///
    /// @param localHandshakes handshakes from this machine without a certificate, for new or resumed sessions
    /// @param remoteHandshakes handshakes from other machines without a certificate
    /// @param certificateHandshakes handshakes with a client certificate, from any machine
    /// @param resumptions handshakes that asked to resume a session
    /// @param waits how often a connection had to wait for the request throttle
    /// @param refusedRequests requests that were rejected because they had waited too long
    /// @param tokenDeficits the tokens missing from the connection throttle's bucket at each handshake
    /// @param dropProbability the probability that the connection throttle drops a handshake at random
    /// @param waitingOutputBytes the unread output of all clients
    public record Limits(
            long localHandshakes,
            long remoteHandshakes,
            long certificateHandshakes,
            long resumptions,
            long waits,
            long refusedRequests,
            Distribution tokenDeficits,
            double dropProbability,
            long waitingOutputBytes) {
        public long handshakes() {
            return localHandshakes + remoteHandshakes + certificateHandshakes;
        }
    }

    /// One connection.
    ///
    /// @param session `NONE` before the handshake has been answered, or if the session was rejected
    /// @param reading whether the socket is being read; false while throttled or waiting for the handshake's reply
    /// @param outstanding the number of unanswered requests
    /// @param establishedMillis milliseconds since 1970
    public record Row(
            ConnectionId connection,
            InetSocketAddress remote,
            SessionId session,
            int timeoutMillis,
            boolean reading,
            int outstanding,
            long received,
            long sent,
            long establishedMillis,
            Last last,
            Latency latency,
            boolean encrypted) {}

    /// The last request and reply of a connection.
    ///
    /// @param op null before the first request
    /// @param xid 0 before the first request
    /// @param answeredNanos monotonic time; 0 before the first reply
    public record Last(@Nullable OpCode op, int xid, Zxid zxid, long answeredNanos, long latencyMillis) {}
}
