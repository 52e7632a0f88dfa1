package io.quorate.admin.metrics;

import com.sun.management.UnixOperatingSystemMXBean;
import io.quorate.admin.Mode;
import io.quorate.admin.Numbers;
import io.quorate.admin.ServerStats;
import io.quorate.admin.conditions.Condition;
import io.quorate.admin.conditions.ConditionKind;
import io.quorate.admin.conditions.DiskCondition;
import io.quorate.admin.conditions.DiskSpace;
import io.quorate.admin.conditions.Severity;
import io.quorate.metrics.Distribution;
import io.quorate.metrics.LearnerTimes;
import io.quorate.metrics.Measurements;
import io.quorate.metrics.Metric;
import io.quorate.metrics.Total;
import io.quorate.model.ServerId;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.MemoryUse;
import io.quorate.replica.Status;
import io.quorate.transport.clients.statistics.Connections;
import io.quorate.tree.Quota;
import java.lang.management.ManagementFactory;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/// Collects all metrics of a server under ZooKeeper's names, for `mntr`, the HTTP command `monitor` and Prometheus.
public final class Monitor {
    private final Map<String, Object> values = new LinkedHashMap<>();

    private Monitor() {}

    /// Returns one entry per line of `mntr`. The values are `String`s, `Long`s and `Double`s.
    public static Map<String, Object> lines(ServerStats stats, Connections connections) {
        Map<String, Object> lines = new LinkedHashMap<>();
        values(stats, connections).forEach((name, value) -> {
            if (value instanceof Summary summary) {
                summary.emit(name, lines::put);
            } else if (value instanceof SummarySet set) {
                set.members().forEach((key, summary) -> summary.emit(key + "_" + name, lines::put));
                if (set.alsoWithoutKey()) {
                    set.total().emit(name, lines::put);
                }
            } else if (value instanceof NumberSet(var members, var unused)) {
                members.forEach((key, number) -> lines.put(key + "_" + name, number));
            } else if (value instanceof Total(long total)) {
                lines.put(name, total);
            } else {
                lines.put(name, value);
            }
        });
        return lines;
    }

    /// Like {@link #lines}, but keeps related numbers together as {@link Summary}, {@link SummarySet} or
    /// {@link NumberSet}, and counters as {@link Total}.
    static Map<String, Object> values(ServerStats stats, Connections connections) {
        Monitor monitor = new Monitor();
        Status status = stats.status();
        monitor.put("version", stats.version());
        monitor.put("server_state", Mode.of(status));
        if (!status.standalone() && !status.readOnly()) {
            monitor.put("peer_state", Mode.peerState(status));
        }
        if (status.master() != null) {
            monitor.put("observer_master_id", status.master().value());
        }
        monitor.server(stats, connections);
        monitor.clients(connections);
        monitor.data(status);
        ServerStats.Membership member = stats.configured().member();
        if (member != null) {
            monitor.put("quorum_size", stats.status().voters());
            monitor.failover(stats, status);
        }
        if (status.state() == ServerState.LEADING && !status.standalone()) {
            monitor.leader(stats, status);
        }
        if (status.state() == ServerState.FOLLOWING) {
            monitor.put("synced_observers", status.learners().observers());
        }
        monitor.measured(stats, connections);
        monitor.quotas(stats.quotas());
        monitor.put(
                "quota_exceeded_error_per_namespace",
                new NumberSet(stats.measurements().quotaRejections().snapshot(), true));
        monitor.conditions(stats);
        monitor.memory(status.memory());
        monitor.disk(stats.diskCondition());
        UnsupportedMetrics.emit(monitor::put);
        return monitor.values;
    }

    /// Returns the subset of {@link #values} that includes all measured summaries. It queries neither the tree
    /// nor the operating system.
    static Map<String, Object> summaries(ServerStats stats, Connections connections) {
        Monitor monitor = new Monitor();
        monitor.clients(connections);
        monitor.measured(stats, connections);
        return monitor.values;
    }

    private void clients(Connections connections) {
        connections
                .counters()
                .forEach((name, value) ->
                        put(name, value instanceof Distribution sizes ? new Summary(sizes, Metric.Kind.SIZES) : value));
    }

    private void server(ServerStats stats, Connections connections) {
        Connections.Latency latency = connections.latency();
        put("avg_latency", Numbers.rounded(latency.averageMillis()));
        put("max_latency", latency.maxMillis());
        put("min_latency", latency.minMillis());
        put("packets_received", connections.received());
        put("packets_sent", connections.sent());
        put("num_alive_connections", connections.rows().size());
        put("outstanding_requests", connections.outstanding());
        put("uptime", stats.uptimeMillis());
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix) {
            put("open_file_descriptor_count", unix.getOpenFileDescriptorCount());
            put("max_file_descriptor_count", unix.getMaxFileDescriptorCount());
        }
        put("last_client_response_size", connections.responses().last());
        put("max_client_response_size", connections.responses().max());
        put("min_client_response_size", connections.responses().min());
    }

    private void data(Status status) {
        put("znode_count", status.counts().znodes());
        put("watch_count", status.counts().watches());
        put("ephemerals_count", status.counts().ephemerals());
        put("approximate_data_size", status.counts().approximateSizeBytes());
        put("global_sessions", status.counts().sessions());
        put("local_sessions", status.counts().localSessions());
    }

    private void failover(ServerStats stats, Status status) {
        put("holding_clients", status.holding() ? 1 : 0);
        put("voters_in_sync", status.inSync().size());
        SortedMap<String, Long> voters = new TreeMap<>();
        for (ServerStats.Peer peer : stats.peers()) {
            if (peer.votes() && !status.inSync().isEmpty()) {
                voters.put(Long.toString(peer.id()), status.inSync().contains(new ServerId(peer.id())) ? 1L : 0L);
            }
        }
        put("voter_in_sync", new NumberSet(voters, false));
    }

    private void leader(ServerStats stats, Status status) {
        put("learners", status.learners().connected());
        put("synced_followers", status.learners().followers());
        put("synced_observers", status.learners().observers());
        put("synced_non_voting_followers", status.learners().nonVoting());
        put("pending_syncs", status.learners().pending());
        put("leader_uptime", stats.leaderUptimeMillis());
        put("last_proposal_size", stats.proposalSizes().last());
        put("max_proposal_size", stats.proposalSizes().max());
        put("min_proposal_size", stats.proposalSizes().min());
    }

    private void measured(ServerStats stats, Connections connections) {
        Measurements measurements = stats.measurements();
        put("readlatency", new Summary(connections.latency(false), Metric.Kind.TIMES_WITH_QUANTILES));
        put("updatelatency", new Summary(connections.latency(true), Metric.Kind.TIMES_WITH_QUANTILES));
        for (Metric metric : Metric.values()) {
            if (metric.kind() == Metric.Kind.COUNTER) {
                put(metric.toString(), new Total(measurements.countOf(metric)));
            } else {
                put(metric.toString(), new Summary(measurements.distributionOf(metric), metric.kind()));
            }
        }
        put("read_per_namespace", SummarySet.ofSizes(stats.reads().namespaces()));
        put("write_per_namespace", SummarySet.ofSizes(stats.writes().namespaces()));
        learners(stats.learnerTimes());
    }

    private void learners(LearnerTimes times) {
        put("learner_handler_qp_size", SummarySet.ofSizes(times.queuedPackets()).andWithoutKey());
        put("learner_handler_qp_time_ms", SummarySet.of(times.sendTimes(), Metric.Kind.TIMES_WITH_QUANTILES));
        put("ack_latency", SummarySet.of(times.acks(), Metric.Kind.TIMES_WITH_QUANTILES));
    }

    private void put(String name, long value) {
        values.put(name, value);
    }

    private void put(String name, Object value) {
        values.put(name, value);
    }

    private void memory(MemoryUse memory) {
        put("memory_used_bytes", memory.usedBytes());
        put("memory_limit_bytes", memory.limitBytes());
        ServerId limiting = memory.limitingServer();
        put("memory_limit_server", limiting == null ? -1L : limiting.value());
        put("memory_full", memory.full() ? 1L : 0L);
        put("memory_refused_writes", new Total(memory.refusedWrites()));
        put("client_memory_bytes", memory.clients().usedBytes());
        put("client_memory_limit_bytes", memory.clients().limitBytes());
        put("memory_refused_requests", new Total(memory.clients().refusedRequests()));
    }

    /// As last published: does not access the disk.
    private void disk(DiskCondition disk) {
        put("disk_free_bytes", byDirectory(disk, DiskSpace::freeBytes));
        put("disk_total_bytes", byDirectory(disk, DiskSpace::totalBytes));
        put("damage_found_count", new Total(disk.damageFoundCount()));
        put("damage_healed_count", new Total(disk.damageHealedCount()));
        put("file_check_bytes", new Total(disk.checkedBytes()));
        put("disk_reclaimed_bytes", new Total(disk.reclaimedBytes()));
    }

    private static NumberSet byDirectory(DiskCondition disk, ToLongFunction<DiskSpace> bytes) {
        SortedMap<String, Long> members = new TreeMap<>();
        DiskSpace log = disk.logSpace();
        DiskSpace data = disk.dataSpace();
        if (log != null && data != null) {
            members.put("log", bytes.applyAsLong(log));
            members.put("snapshots", bytes.applyAsLong(data));
        }
        return new NumberSet(members, false);
    }

    /// Every kind and severity has a series, so that a rule can tell "absent" from "not scraped".
    private void conditions(ServerStats stats) {
        List<Condition> conditions = stats.conditions();
        SortedMap<String, Long> active = new TreeMap<>();
        for (ConditionKind kind : ConditionKind.values()) {
            active.put(kind.id(), conditions.stream().anyMatch(condition -> condition.is(kind)) ? 1L : 0L);
        }
        put("condition_active", new NumberSet(active, false));
        SortedMap<String, Long> counts = new TreeMap<>();
        for (Severity severity : Severity.values()) {
            counts.put(
                    severity.id(),
                    conditions.stream()
                            .filter(condition -> condition.severity() == severity)
                            .count());
        }
        put("conditions", new NumberSet(counts, false));
        put("certificate_expiry_seconds", new NumberSet(stats.certificateSecondsLeft(), false));
        put("backup_age_seconds", stats.backupAgeSeconds());
    }

    /// Sums per namespace, which is the first element of a path, as in ZooKeeper.
    private void quotas(List<Quota> quotas) {
        put("quota_count_limit_per_namespace", sums(quotas, Quota::countLimit));
        put("quota_bytes_limit_per_namespace", sums(quotas, Quota::bytesLimit));
        put(
                "quota_count_usage_per_namespace",
                sums(quotas, quota -> quota.usage().count()));
        put(
                "quota_bytes_usage_per_namespace",
                sums(quotas, quota -> quota.usage().bytes()));
    }

    /// A namespace without any limit has -1.
    private static NumberSet sums(List<Quota> quotas, ToLongFunction<Quota> number) {
        SortedMap<String, Long> sums = new TreeMap<>();
        for (Quota quota : quotas) {
            String namespace = quota.prefix().split("/", 3)[1];
            sums.merge(namespace, number.applyAsLong(quota), (one, other) -> {
                boolean bothCount = one >= 0 && other >= 0;
                return bothCount ? one + other : Math.max(one, other);
            });
        }
        return new NumberSet(sums, false);
    }
}
