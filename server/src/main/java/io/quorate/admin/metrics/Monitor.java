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
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/// Collects all metrics of a server under ZooKeeper's names, for `mntr`, the HTTP command `monitor` and Prometheus.
public final class Monitor {
    /// The key of a series without a label.
    static final String NO_KEY = "";

    /// Also has a series without a key. `mntr` shows the total there. For Prometheus it is
    /// empty: a query that sums all series would count the total twice.
    private static final String QUEUE_SIZES = "learner_handler_qp_size";

    private final Map<String, Map<String, Object>> values = new LinkedHashMap<>();

    private Monitor() {}

    /// Returns one entry per line of `mntr`. The values are `String`s, `Long`s and `Double`s.
    public static Map<String, Object> lines(ServerStats stats, Connections connections) {
        Map<String, Object> lines = new LinkedHashMap<>();
        values(stats, connections)
                .forEach((name, series) -> series.forEach((key, value) -> {
                    String line = key.equals(NO_KEY) ? name : key + "_" + name;
                    switch (value) {
                        case Summary summary -> summary.emit(line, lines::put);
                        case Total(long total) -> lines.put(line, total);
                        default -> lines.put(line, value);
                    }
                }));
        Summary.ofSizes(Distribution.of(stats.learnerTimes().queuedPackets().values()))
                .emit(QUEUE_SIZES, lines::put);
        return lines;
    }

    /// Returns the series of each metric, by key. A series is a `String`, a `Number`, a {@link Total} or a
    /// {@link Summary}.
    static Map<String, Map<String, Object>> values(ServerStats stats, Connections connections) {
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
        monitor.data(status);
        if (!status.standalone()) {
            monitor.put("quorum_size", status.voters());
            monitor.failover(stats, status);
        }
        if (status.state() == ServerState.LEADING && !status.standalone()) {
            monitor.leader(stats, status);
        }
        if (status.state() == ServerState.FOLLOWING) {
            monitor.put("synced_observers", status.learners().observers());
        }
        // After the main figures, as ZooKeeper's checks for Nagios and Ganglia read only the first 2 KB.
        monitor.clients(connections);
        monitor.measured(stats, connections);
        monitor.quotas(stats.quotas());
        monitor.putEach(
                "quota_exceeded_error_per_namespace",
                stats.measurements().quotaRejections().snapshot(),
                Total::new);
        monitor.conditions(stats);
        monitor.memory(status.memory());
        monitor.disk(stats.diskCondition());
        UnsupportedMetrics.emit(monitor::put);
        return monitor.values;
    }

    /// Returns the subset of {@link #values} that includes all measured summaries. It queries neither the tree
    /// nor the operating system.
    static Map<String, Map<String, Object>> summaries(ServerStats stats, Connections connections) {
        Monitor monitor = new Monitor();
        monitor.clients(connections);
        monitor.measured(stats, connections);
        return monitor.values;
    }

    private void clients(Connections connections) {
        connections
                .counters()
                .forEach((name, value) ->
                        put(name, value instanceof Distribution sizes ? Summary.ofSizes(sizes) : value));
    }

    private void server(ServerStats stats, Connections connections) {
        Connections.Latency latency = connections.latency();
        put("avg_latency", Numbers.rounded(latency.averageMillis()));
        put("max_latency", latency.maxMillis());
        put("min_latency", latency.minMillis());
        put("packets_received", connections.received());
        put("packets_sent", connections.sent());
        put("num_alive_connections", connections.count());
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
        putEach("voter_in_sync", voters);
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
        put("readlatency", Summary.withQuantiles(connections.latency(false)));
        put("updatelatency", Summary.withQuantiles(connections.latency(true)));
        for (Metric metric : Metric.values()) {
            if (metric.kind() == Metric.Kind.COUNTER) {
                put(metric.toString(), new Total(measurements.countOf(metric)));
            } else {
                put(metric.toString(), new Summary(measurements.distributionOf(metric), metric.kind()));
            }
        }
        putEach("read_per_namespace", stats.reads().namespaces(), Summary::ofSizes);
        putEach("write_per_namespace", stats.writes().namespaces(), Summary::ofSizes);
        learners(stats.learnerTimes());
    }

    private void learners(LearnerTimes times) {
        Map<String, Distribution> queueSizes = new LinkedHashMap<>(times.queuedPackets());
        queueSizes.put(NO_KEY, Distribution.EMPTY);
        putEach(QUEUE_SIZES, queueSizes, Summary::ofSizes);
        putEach("learner_handler_qp_time_ms", times.sendTimes(), Summary::withQuantiles);
        putEach("ack_latency", times.acks(), Summary::withQuantiles);
    }

    private void put(String name, long value) {
        values.put(name, Map.of(NO_KEY, value));
    }

    private void put(String name, Object value) {
        values.put(name, Map.of(NO_KEY, value));
    }

    private void putEach(String name, Map<String, Long> byKey) {
        values.put(name, Collections.unmodifiableMap(byKey));
    }

    private <T> void putEach(String name, Map<String, T> byKey, Function<T, Object> toSeries) {
        Map<String, Object> series = new LinkedHashMap<>();
        byKey.forEach((key, value) -> series.put(key, toSeries.apply(value)));
        values.put(name, series);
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
        putEach("disk_free_bytes", byDirectory(disk, DiskSpace::freeBytes));
        putEach("disk_total_bytes", byDirectory(disk, DiskSpace::totalBytes));
        put("damage_found_count", new Total(disk.damageFoundCount()));
        put("damage_healed_count", new Total(disk.damageHealedCount()));
        put("file_check_bytes", new Total(disk.checkedBytes()));
        put("disk_reclaimed_bytes", new Total(disk.reclaimedBytes()));
    }

    private static Map<String, Long> byDirectory(DiskCondition disk, ToLongFunction<DiskSpace> bytes) {
        SortedMap<String, Long> members = new TreeMap<>();
        DiskSpace log = disk.logSpace();
        DiskSpace data = disk.dataSpace();
        if (log != null && data != null) {
            members.put("log", bytes.applyAsLong(log));
            members.put("snapshots", bytes.applyAsLong(data));
        }
        return members;
    }

    /// Every kind and severity has a series, so that a rule can tell "absent" from "not scraped".
    private void conditions(ServerStats stats) {
        List<Condition> conditions = stats.conditions();
        SortedMap<String, Long> active = new TreeMap<>();
        for (ConditionKind kind : ConditionKind.values()) {
            active.put(kind.id(), conditions.stream().anyMatch(condition -> condition.is(kind)) ? 1L : 0L);
        }
        putEach("condition_active", active);
        SortedMap<String, Long> counts = new TreeMap<>();
        for (Severity severity : Severity.values()) {
            counts.put(
                    severity.id(),
                    conditions.stream()
                            .filter(condition -> condition.severity() == severity)
                            .count());
        }
        putEach("conditions", counts);
        putEach("certificate_expiry_seconds", stats.certificates().secondsLeft());
        put("backup_age_seconds", stats.backupAgeSeconds());
    }

    /// Sums per namespace, which is the first element of a path, as in ZooKeeper.
    private void quotas(List<Quota> quotas) {
        putEach("quota_count_limit_per_namespace", sums(quotas, Quota::countLimit));
        putEach("quota_bytes_limit_per_namespace", sums(quotas, Quota::bytesLimit));
        putEach(
                "quota_count_usage_per_namespace",
                sums(quotas, quota -> quota.usage().count()));
        putEach(
                "quota_bytes_usage_per_namespace",
                sums(quotas, quota -> quota.usage().bytes()));
    }

    /// A namespace without any limit has -1.
    private static Map<String, Long> sums(List<Quota> quotas, ToLongFunction<Quota> number) {
        SortedMap<String, Long> sums = new TreeMap<>();
        for (Quota quota : quotas) {
            String namespace = quota.prefix().split("/", 3)[1];
            sums.merge(namespace, number.applyAsLong(quota), (one, other) -> {
                boolean bothCount = one >= 0 && other >= 0;
                return bothCount ? one + other : Math.max(one, other);
            });
        }
        return sums;
    }
}
