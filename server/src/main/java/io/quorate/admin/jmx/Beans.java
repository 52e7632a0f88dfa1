package io.quorate.admin.jmx;

import io.quorate.admin.ServerStats;
import io.quorate.metrics.Metric;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Status;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Registers the server's MBeans, with ZooKeeper's names and attributes. The set of beans follows the server's role.
public final class Beans implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Beans.class);
    private static final String DOMAIN = "org.apache.ZooKeeperService:";

    private final ServerStats stats;
    private final ConnectionBeans connections;
    private final Supplier<MBeanServer> room;
    private final Map<String, ObjectName> present = new HashMap<>();
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("beans").factory());

    /// @param room called on a background thread, because the first call waits for the JVM to initialize JMX
    public Beans(ServerStats stats, Supplier<MBeanServer> room) {
        this.stats = stats;
        this.connections = new ConnectionBeans(stats);
        this.room = room;
    }

    /// Starts to refresh the beans every second.
    public void start() {
        var unused = clock.scheduleWithFixedDelay(this::refresh, 0, 1, TimeUnit.SECONDS);
    }

    synchronized void refresh() {
        Map<String, Supplier<Bean>> wanted = wanted();
        try {
            for (String gone : present.keySet().stream()
                    .filter(name -> !wanted.containsKey(name))
                    .toList()) {
                remove(gone);
            }
            for (Map.Entry<String, Supplier<Bean>> bean : wanted.entrySet()) {
                if (!present.containsKey(bean.getKey())) {
                    ObjectName name = new ObjectName(DOMAIN + bean.getKey());
                    if (!room.get().isRegistered(name)) {
                        var unused = room.get().registerMBean(bean.getValue().get(), name);
                        present.put(bean.getKey(), name);
                    }
                }
            }
        } catch (JMException e) {
            LOG.warn("Cannot register the JMX beans of this server: {}", e.toString());
        }
    }

    private void remove(String name) throws JMException {
        ObjectName gone = present.remove(name);
        try {
            if (gone != null) {
                room.get().unregisterMBean(gone);
            }
        } catch (InstanceNotFoundException ignored) {
            // Already unregistered by other code.
        }
    }

    private Map<String, Supplier<Bean>> wanted() {
        Map<String, Supplier<Bean>> beans = new LinkedHashMap<>();
        Status status = stats.status();
        if (status.standalone()) {
            String top = "name0=StandaloneServer_port" + stats.configured().clientPort();
            beans.put(top, this::server);
            beans.put(top + ",name1=InMemoryDataTree", this::tree);
            beans.putAll(connections.below(top, 1));
            return beans;
        }
        long self = stats.configured().serverId();
        String top = "name0=ReplicatedServer_id" + self;
        beans.put(top, this::ensemble);
        for (ServerStats.Peer peer : stats.peers()) {
            beans.put(top + ",name1=replica." + peer.id(), () -> peer.id() == self ? self(peer) : replica(peer));
        }
        String role = top + ",name1=replica." + self + ",name2=" + role(status);
        beans.put(role, status.state() == ServerState.LEADING ? this::leader : this::server);
        if (status.serving()) {
            beans.put(role + ",name3=InMemoryDataTree", this::tree);
            beans.putAll(connections.below(role, 3));
        }
        return beans;
    }

    private static String role(Status status) {
        if (status.readOnly()) {
            return "ReadOnlyServer";
        }
        return switch (status.state()) {
            case LEADING -> "Leader";
            case FOLLOWING -> "Follower";
            case OBSERVING -> "Observer";
            case LOOKING -> "LeaderElection";
        };
    }

    private Bean ensemble() {
        return new Bean("The ensemble")
                .shows("Name", () -> "ReplicatedServer_id" + stats.configured().serverId())
                .shows("QuorumSize", () -> stats.status().voters());
    }

    private Bean replica(ServerStats.Peer peer) {
        return new Bean("A server of the ensemble")
                .shows("Name", () -> "replica." + peer.id())
                .shows("QuorumAddress", () -> String.join("|", peer.quorumAddresses()))
                .shows("ElectionAddress", () -> String.join("|", peer.electionAddresses()))
                .shows("ClientAddress", peer::clientAddress)
                .shows("LearnerType", () -> peer.votes() ? "PARTICIPANT" : "OBSERVER")
                .shows("Leader", () -> isLeader(peer.id()));
    }

    private boolean isLeader(long id) {
        var leader = stats.status().leader();
        return leader != null && leader.value() == id;
    }

    private Bean self(ServerStats.Peer peer) {
        return replica(peer)
                .shows("StartTime", this::startTime)
                .shows("State", () -> stats.status().state().name().toLowerCase(Locale.ROOT))
                .shows("TickTime", () -> stats.configured().tickMillis())
                .shows("MaxClientCnxnsPerHost", () -> stats.configured().maxPerAddress())
                .shows("MinSessionTimeout", () -> stats.configured().minSessionTimeoutMillis())
                .shows("MaxSessionTimeout", () -> stats.configured().maxSessionTimeoutMillis());
    }

    private Bean server() {
        return new Bean("Client statistics and settings of this server")
                .shows("Version", stats::version)
                .shows("StartTime", this::startTime)
                .shows("ClientPort", () -> String.valueOf(stats.configured().clientPort()))
                .shows(
                        "SecureClientPort",
                        () -> String.valueOf(stats.configured().secureClientPort()))
                .shows("MinRequestLatency", () -> stats.connections().latency().minMillis())
                .shows("AvgRequestLatency", () -> stats.connections().latency().averageMillis())
                .shows("MaxRequestLatency", () -> stats.connections().latency().maxMillis())
                .shows("PacketsReceived", () -> stats.connections().received())
                .shows("PacketsSent", () -> stats.connections().sent())
                .shows("OutstandingRequests", () -> (long) stats.connections().outstanding())
                .shows("NumAliveConnections", () ->
                        (long) stats.connections().rows().size())
                .shows("AuthFailedCount", counter("auth_failed_count"))
                .shows("NonMTLSLocalConnCount", counter("non_mtls_local_conn_count"))
                .shows("NonMTLSRemoteConnCount", counter("non_mtls_remote_conn_count"))
                .shows(
                        "FsyncThresholdExceedCount",
                        () -> stats.measurements().countOf(Metric.FSYNC_THRESHOLD_EXCEED_COUNT))
                .shows("DataDirSize", stats::snapshotBytes)
                .shows("LogDirSize", stats::logBytes)
                .shows("TickTime", () -> stats.configured().tickMillis())
                .shows("MaxClientCnxnsPerHost", () -> stats.configured().maxPerAddress())
                .shows("MinSessionTimeout", () -> stats.configured().minSessionTimeoutMillis())
                .shows("MaxSessionTimeout", () -> stats.configured().maxSessionTimeoutMillis())
                .does("resetStatistics", stats::resetTotals)
                .does("resetLatency", stats::resetTotals);
    }

    private Bean leader() {
        return server().shows("CurrentZxid", this::zxid)
                .shows("LastProposalSize", () -> (int) stats.proposalSizes().last())
                .shows("MinProposalSize", () -> (int) stats.proposalSizes().min())
                .shows("MaxProposalSize", () -> (int) stats.proposalSizes().max());
    }

    private Bean tree() {
        return new Bean("The znodes")
                .shows("NodeCount", () -> stats.status().counts().znodes())
                .shows("WatchCount", () -> stats.status().counts().watches())
                .shows("LastZxid", this::zxid)
                .does("approximateDataSize", () -> stats.status().counts().approximateSizeBytes())
                .does("countEphemerals", () -> stats.status().counts().ephemerals());
    }

    private String zxid() {
        return "0x" + Long.toHexString(stats.status().zxid().value());
    }

    private Supplier<Object> counter(String name) {
        return () -> stats.connections().counters().getOrDefault(name, 0L);
    }

    private String startTime() {
        return ConnectionBeans.time(System.currentTimeMillis() - stats.uptimeMillis());
    }

    @Override
    public synchronized void close() {
        clock.shutdownNow();
        for (String name : present.keySet().toArray(String[]::new)) {
            try {
                remove(name);
            } catch (JMException e) {
                LOG.debug("Cannot unregister a JMX bean: {}", e.toString());
            }
        }
    }
}
