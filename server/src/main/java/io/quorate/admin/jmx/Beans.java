package io.quorate.admin.jmx;

import io.quorate.admin.Numbers;
import io.quorate.admin.ServerStats;
import io.quorate.metrics.Metric;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Status;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Registers the server's MBeans, with ZooKeeper's names and attributes. The set of beans follows the server's role.
public final class Beans implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Beans.class);
    private static final String DOMAIN = "org.apache.ZooKeeperService:";

    private final ServerStats stats;
    private final ConnectionBeans connections;
    private final Supplier<MBeanServer> beanServer;
    private final Set<String> registered = new HashSet<>();
    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("beans").factory());

    private final Consumer<MBeanServer> onFirstUse = this::refresh;

    /// Null until the first refresh.
    private @Nullable MBeanServer server;

    /// @param beanServer called on a background thread, because the first call waits for the JVM to initialize JMX
    public Beans(ServerStats stats, Supplier<MBeanServer> beanServer) {
        this.stats = stats;
        this.connections = new ConnectionBeans(stats);
        this.beanServer = beanServer;
    }

    /// Starts to refresh the beans every second. With {@link OnDemandBeanServer}, that waits for the first use of JMX.
    public void start() {
        OnDemandBeanServer.addListener(onFirstUse);
        var unused = scheduler.scheduleWithFixedDelay(this::refresh, 0, 1, TimeUnit.SECONDS);
    }

    void refresh() {
        if (!OnDemandBeanServer.isPending()) {
            // Gets the MBean server without this object's lock, which a thread that is creating it needs.
            refresh(beanServer.get());
        }
    }

    private synchronized void refresh(MBeanServer server) {
        if (scheduler.isShutdown()) {
            return;
        }
        this.server = server;
        Map<String, Supplier<Bean>> expectedBeans = expectedBeans();
        try {
            for (String name : List.copyOf(registered)) {
                if (!expectedBeans.containsKey(name)) {
                    unregister(name);
                }
            }
            for (Map.Entry<String, Supplier<Bean>> bean : expectedBeans.entrySet()) {
                if (!registered.contains(bean.getKey())) {
                    ObjectName name = new ObjectName(DOMAIN + bean.getKey());
                    if (!server.isRegistered(name)) {
                        var unused = server.registerMBean(bean.getValue().get(), name);
                        registered.add(bean.getKey());
                    }
                }
            }
        } catch (JMException e) {
            LOG.warn("Cannot register the JMX beans of this server: {}", e.toString());
        }
    }

    private void unregister(String name) throws JMException {
        registered.remove(name);
        try {
            if (server != null) {
                server.unregisterMBean(new ObjectName(DOMAIN + name));
            }
        } catch (InstanceNotFoundException ignored) {
            // Already unregistered by other code.
        }
    }

    private Map<String, Supplier<Bean>> expectedBeans() {
        Map<String, Supplier<Bean>> beans = new LinkedHashMap<>();
        Status status = stats.status();
        if (status.standalone()) {
            String top = "name0=StandaloneServer_port" + stats.configured().clientPort();
            beans.put(top, this::server);
            beans.put(top + ",name1=InMemoryDataTree", this::tree);
            beans.putAll(connections.refresh(top, 1));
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
        if (status.isActive()) {
            beans.put(role + ",name3=InMemoryDataTree", this::tree);
        }
        if (status.serving() || status.holding()) {
            beans.putAll(connections.refresh(role, 3));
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
                .attribute(
                        "Name", () -> "ReplicatedServer_id" + stats.configured().serverId())
                .attribute("QuorumSize", () -> stats.status().voters());
    }

    private Bean replica(ServerStats.Peer peer) {
        return new Bean("A server of the ensemble")
                .attribute("Name", () -> "replica." + peer.id())
                .attribute("QuorumAddress", () -> String.join("|", peer.quorumAddresses()))
                .attribute("ElectionAddress", () -> String.join("|", peer.electionAddresses()))
                .attribute("ClientAddress", peer::clientAddress)
                .attribute("LearnerType", () -> peer.votes() ? "PARTICIPANT" : "OBSERVER")
                .attribute("Leader", () -> isLeader(peer.id()));
    }

    private boolean isLeader(long id) {
        var leader = stats.status().leader();
        return leader != null && leader.value() == id;
    }

    private Bean self(ServerStats.Peer peer) {
        return replica(peer)
                .attribute("StartTime", this::startTime)
                .attribute("State", () -> stats.status().state().name().toLowerCase(Locale.ROOT))
                .attribute("TickTime", () -> stats.configured().tickMillis())
                .attribute("MaxClientCnxnsPerHost", () -> stats.configured().maxPerAddress())
                .attribute("MinSessionTimeout", () -> stats.configured().minSessionTimeoutMillis())
                .attribute("MaxSessionTimeout", () -> stats.configured().maxSessionTimeoutMillis());
    }

    private Bean server() {
        return new Bean("Client statistics and settings of this server")
                .attribute("Version", stats::version)
                .attribute("StartTime", this::startTime)
                .attribute("ClientPort", () -> String.valueOf(stats.configured().clientPort()))
                .attribute(
                        "SecureClientPort",
                        () -> String.valueOf(stats.configured().secureClientPort()))
                .attribute(
                        "MinRequestLatency", () -> stats.connections().latency().minMillis())
                .attribute(
                        "AvgRequestLatency", () -> stats.connections().latency().averageMillis())
                .attribute(
                        "MaxRequestLatency", () -> stats.connections().latency().maxMillis())
                .attribute("PacketsReceived", () -> stats.connections().received())
                .attribute("PacketsSent", () -> stats.connections().sent())
                .attribute(
                        "OutstandingRequests", () -> (long) stats.connections().outstanding())
                .attribute("NumAliveConnections", () ->
                        (long) stats.connections().rows().size())
                .attribute("AuthFailedCount", counter("auth_failed_count"))
                .attribute("NonMTLSLocalConnCount", counter("non_mtls_local_conn_count"))
                .attribute("NonMTLSRemoteConnCount", counter("non_mtls_remote_conn_count"))
                .attribute(
                        "FsyncThresholdExceedCount",
                        () -> stats.measurements().countOf(Metric.FSYNC_THRESHOLD_EXCEED_COUNT))
                .attribute("DataDirSize", stats::snapshotBytes)
                .attribute("LogDirSize", stats::logBytes)
                .attribute("TickTime", () -> stats.configured().tickMillis())
                .attribute("MaxClientCnxnsPerHost", () -> stats.configured().maxPerAddress())
                .attribute("MinSessionTimeout", () -> stats.configured().minSessionTimeoutMillis())
                .attribute("MaxSessionTimeout", () -> stats.configured().maxSessionTimeoutMillis())
                .operation("resetStatistics", stats.operations()::resetTotals)
                .operation("resetLatency", stats.operations()::resetTotals);
    }

    private Bean leader() {
        return server().attribute("CurrentZxid", this::zxid)
                .attribute("LastProposalSize", () -> (int) stats.proposalSizes().last())
                .attribute("MinProposalSize", () -> (int) stats.proposalSizes().min())
                .attribute("MaxProposalSize", () -> (int) stats.proposalSizes().max());
    }

    private Bean tree() {
        return new Bean("The znodes")
                .attribute("NodeCount", () -> stats.status().counts().znodes())
                .attribute("WatchCount", () -> stats.status().counts().watches())
                .attribute("LastZxid", this::zxid)
                .operation("approximateDataSize", () -> stats.status().counts().approximateSizeBytes())
                .operation("countEphemerals", () -> stats.status().counts().ephemerals());
    }

    private String zxid() {
        return stats.status().zxid().toString();
    }

    private Supplier<Object> counter(String name) {
        return () -> stats.connections().counters().getOrDefault(name, 0L);
    }

    private String startTime() {
        return Numbers.time(System.currentTimeMillis() - stats.uptimeMillis());
    }

    @Override
    public synchronized void close() {
        OnDemandBeanServer.removeListener(onFirstUse);
        scheduler.shutdownNow();
        for (String name : List.copyOf(registered)) {
            try {
                unregister(name);
            } catch (JMException e) {
                LOG.debug("Cannot unregister a JMX bean: {}", e.toString());
            }
        }
    }
}
