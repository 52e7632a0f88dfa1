package io.quorate.runtime.http;

import io.quorate.admin.Fields;
import io.quorate.admin.Mode;
import io.quorate.admin.Numbers;
import io.quorate.admin.Secrets;
import io.quorate.admin.ServerStats;
import io.quorate.admin.metrics.Monitor;
import io.quorate.admin.words.ConnectionFormat;
import io.quorate.admin.words.EnviReply;
import io.quorate.metrics.Metric;
import io.quorate.metrics.Sizes;
import io.quorate.model.SessionId;
import io.quorate.replica.Status;
import io.quorate.transport.clients.statistics.Connections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Builds the replies of the commands about this server.
record ServerFields(ServerStats stats) {
    Fields configuration() {
        ServerStats.Configured configured = stats.configured();
        return new Fields()
                .with("client_port", configured.clientPort())
                .with("data_dir", configured.snapshotDirectory())
                .with("data_log_dir", configured.logDirectory())
                .with("tick_time", configured.tickMillis())
                .with("max_client_cnxns", configured.maxPerAddress())
                .with("min_session_timeout", configured.minSessionTimeoutMillis())
                .with("max_session_timeout", configured.maxSessionTimeoutMillis())
                .with("server_id", configured.serverId())
                .with("client_port_listen_backlog", configured.backlog())
                .with(stats.reloadableSettings());
    }

    Fields initialConfiguration() {
        return new Fields().with("initial_configuration", stats.initialConfiguration());
    }

    Fields directories() {
        return new Fields().with("datadir_size", stats.snapshotBytes()).with("logdir_size", stats.logBytes());
    }

    Fields environment() {
        return new Fields().with(EnviReply.values(stats.version()));
    }

    Fields systemProperties() {
        Fields fields = new Fields();
        System.getProperties().stringPropertyNames().stream()
                .sorted()
                .forEach(name -> fields.with(name, Secrets.redact(name, System.getProperty(name, ""))));
        return fields;
    }

    Fields readOnly() {
        return new Fields().with("read_only", stats.status().readOnly());
    }

    Fields monitor() {
        return new Fields().with(Monitor.lines(stats, stats.connections()));
    }

    Fields lastSnapshot() {
        ServerStats.LastSnapshot last = stats.lastSnapshot();
        return new Fields()
                .with("zxid", Long.toHexString(last == null ? -1 : last.zxid().value()))
                .with("timestamp", last == null ? -1 : last.takenSeconds());
    }

    Fields digests() {
        List<Fields> digests = stats.status().digests().stream()
                .map(past -> new Fields()
                        .with("zxid", past.zxid().value())
                        .with("digest", past.digest().treeDigest())
                        .with("digest_version", past.digest().version()))
                .toList();
        return new Fields().with("digests", digests);
    }

    Fields watchSummary() {
        Status.Counts counts = stats.status().counts();
        return new Fields()
                .with("num_connections", counts.watchers())
                .with("num_paths", counts.watchedPaths())
                .with("num_total_watches", counts.watches());
    }

    // ---- the trace mask

    Fields traceMask() {
        return new Fields().with("tracemask", stats.traceMask().get());
    }

    Fields setTraceMask(Map<String, String> parameters) {
        String mask = parameters.get("traceMask");
        if (mask == null) {
            return HttpCommands.failed("setTraceMask requires long traceMask argument");
        }
        try {
            stats.traceMask().set(Long.parseLong(mask));
            return traceMask();
        } catch (NumberFormatException ignored) {
            return HttpCommands.failed("setTraceMask requires long traceMask argument, got " + mask);
        }
    }

    // ---- statistics

    Fields statistics() {
        return statistics(stats.connections());
    }

    Fields statisticsWithConnections() {
        Connections connections = stats.connections();
        return withConnections(connections, ServerFields::brief, statistics(connections));
    }

    /// Adds plain and TLS connections as separate lists, as ZooKeeper does.
    private static Fields withConnections(
            Connections connections, Function<Connections.Row, Fields> describe, Fields fields) {
        Map<Boolean, List<Fields>> encrypted = connections.rows().stream()
                .collect(Collectors.partitioningBy(
                        Connections.Row::encrypted, Collectors.mapping(describe, Collectors.toList())));
        return fields.with("connections", encrypted.get(false)).with("secure_connections", encrypted.get(true));
    }

    private Fields statistics(Connections connections) {
        Status status = stats.status();
        Sizes responses = connections.responses();
        Connections.Latency latency = connections.latency();
        Fields server = new Fields()
                .with("packets_sent", connections.sent())
                .with("packets_received", connections.received())
                .with("fsync_threshold_exceed_count", stats.measurements().countOf(Metric.FSYNC_THRESHOLD_EXCEED_COUNT))
                .with("client_response_stats", sizes(responses))
                .with("data_dir_size", stats.snapshotBytes())
                .with("log_dir_size", stats.logBytes())
                .with("last_processed_zxid", status.zxid().value())
                .with("outstanding_requests", connections.outstanding())
                .with("server_state", Mode.of(status))
                .with("avg_latency", Numbers.rounded(latency.averageMillis()))
                .with("max_latency", latency.maxMillis())
                .with("min_latency", latency.minMillis())
                .with("num_alive_client_connections", connections.count())
                .with("provider_null", false)
                .with("uptime", stats.uptimeMillis())
                .with("auth_failed_count", connections.counters().get("auth_failed_count"))
                .with("non_mtlslocal_conn_count", connections.counters().get("non_mtls_local_conn_count"))
                .with("non_mtlsremote_conn_count", connections.counters().get("non_mtls_remote_conn_count"));
        Fields fields = new Fields()
                .with("version", stats.version())
                .with("read_only", status.readOnly())
                .with("server_stats", server)
                .with("client_response", sizes(responses));
        if (!status.standalone() && stats.proposalSizes().last() >= 0) {
            fields.with("proposal_stats", sizes(stats.proposalSizes()));
        }
        return fields.with("node_count", status.counts().znodes());
    }

    private static Fields sizes(Sizes sizes) {
        return new Fields()
                .with("last_buffer_size", sizes.last())
                .with("min_buffer_size", sizes.min())
                .with("max_buffer_size", sizes.max());
    }

    // ---- connections

    Fields connections(boolean withIds) {
        return withConnections(stats.connections(), row -> full(row, withIds), new Fields());
    }

    private static Fields brief(Connections.Row row) {
        return new Fields()
                .with("remote_socket_address", ConnectionFormat.address(row).substring(1))
                .with("interest_ops", row.reading() ? 1 : 0)
                .with("outstanding_requests", row.outstanding())
                .with("packets_received", row.received())
                .with("packets_sent", row.sent());
    }

    private static Fields full(Connections.Row row, boolean withId) {
        Fields fields = brief(row);
        if (!row.session().equals(SessionId.NONE)) {
            if (withId) {
                fields.with("session_id", row.session().value());
            }
            fields.with("last_operation", ConnectionFormat.shortName(row.lastOp()))
                    .with("established", row.establishedMillis())
                    .with("session_timeout", row.timeoutMillis())
                    .with("last_cxid", row.lastXid())
                    .with("last_zxid", row.lastZxid().value())
                    .with("last_response_time", row.lastResponseMillis())
                    .with("last_latency", row.lastLatencyMillis())
                    .with("min_latency", row.latency().minMillis())
                    .with("avg_latency", (long) row.latency().averageMillis())
                    .with("max_latency", row.latency().maxMillis());
        }
        return fields;
    }
}
