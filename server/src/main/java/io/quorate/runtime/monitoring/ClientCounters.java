package io.quorate.runtime.monitoring;

import io.quorate.metrics.Total;
import io.quorate.transport.clients.statistics.CloseReason;
import io.quorate.transport.clients.statistics.ConnectionTable;
import java.util.LinkedHashMap;
import java.util.Map;

/// Counters of client traffic, throttling and closed connections. They have ZooKeeper's names, except for the
/// additional counters per close reason.
public final class ClientCounters {
    private ClientCounters() {}

    /// Returns the counters in display order.
    public static Map<String, Object> of(ConnectionTable table) {
        Map<String, Object> counters = new LinkedHashMap<>();
        ConnectionTable.Volume volume = table.totals().volume();
        total(counters, "bytes_received_count", volume.requests());
        total(counters, "response_bytes", volume.replies());
        total(counters, "watch_bytes", volume.notifications());
        ConnectionTable.Limits limits = table.limits();
        total(counters, "connection_request_count", limits.handshakes());
        total(counters, "connection_revalidate_count", limits.resumptions());
        counters.put("non_mtls_local_conn_count", limits.localHandshakes());
        counters.put("non_mtls_remote_conn_count", limits.remoteHandshakes());
        total(counters, "unsuccessful_handshake", closed(table, CloseReason.BAD_TLS));
        counters.put("auth_failed_count", closed(table, CloseReason.AUTH_FAILED));
        total(
                counters,
                "connection_rejected",
                closed(table, CloseReason.TOO_MANY)
                        + closed(table, CloseReason.TOO_MANY_FROM_ADDRESS)
                        + closed(table, CloseReason.TOO_FEW_DESCRIPTORS)
                        + closed(table, CloseReason.TOO_MANY_HANDSHAKES));
        counters.put("connection_token_deficit", limits.tokenDeficits());
        counters.put("connection_drop_probability", limits.dropProbability());
        total(counters, "sessionless_connections_expired", closed(table, CloseReason.SILENCE));
        total(counters, "large_requests_rejected", closed(table, CloseReason.TOO_LARGE_REQUESTS));
        total(counters, "request_throttle_wait_count", limits.waits());
        total(counters, "throttled_ops", limits.refusedRequests());
        counters.put("waiting_output_bytes", limits.waitingOutputBytes());
        long all = 0;
        for (CloseReason reason : CloseReason.values()) {
            all += closed(table, reason);
        }
        total(counters, "connection_drop_count", all);
        total(counters, "connections_closed", all);
        for (CloseReason reason : CloseReason.values()) {
            total(counters, "connections_closed_" + reason.metric(), closed(table, reason));
        }
        counters.putAll(OperationCounts.of(table.totals().operations()));
        return counters;
    }

    private static long closed(ConnectionTable table, CloseReason reason) {
        return table.closed().getOrDefault(reason, 0L);
    }

    private static void total(Map<String, Object> counters, String name, long value) {
        counters.put(name, new Total(value));
    }
}
