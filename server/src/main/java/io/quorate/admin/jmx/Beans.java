package io.quorate.admin.jmx;

import io.quorate.admin.ServerStats;
import io.quorate.replica.Status;
import io.quorate.transport.quorum.PeerSocket;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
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

    private List<Object> lastCauses = List.of();

    /// Null until the first refresh.
    private @Nullable MBeanServer server;

    /// @param beanServer called on a background thread, because the first call waits for the JVM to initialize JMX
    public Beans(ServerStats stats, Supplier<MBeanServer> beanServer) {
        this.stats = stats;
        this.connections = new ConnectionBeans(stats);
        this.beanServer = beanServer;
    }

    /// Starts to refresh the beans every second.
    public void start() {
        var _ = scheduler.scheduleWithFixedDelay(this::refresh, 0, 1, TimeUnit.SECONDS);
    }

    synchronized void refresh() {
        if (scheduler.isShutdown()) {
            return;
        }
        List<Object> causes = causes();
        if (causes.equals(lastCauses)) {
            return;
        }
        lastCauses = causes;
        MBeanServer server = beanServer.get();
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
                        var _ = server.registerMBean(bean.getValue().get(), name);
                        registered.add(bean.getKey());
                    }
                }
            }
        } catch (JMException e) {
            lastCauses = List.of();
            LOG.warn("Cannot register the JMX beans of this server: {}", e.toString());
        }
    }

    /// All that the set of beans depends on. Building their names would be most of an idle server's background work.
    private List<Object> causes() {
        Status status = stats.status();
        return List.of(
                status.state(),
                status.config(),
                status.standalone(),
                status.readOnly(),
                status.serving(),
                status.holding(),
                status.isActive(),
                stats.learnerSockets().stream().map(PeerSocket::remoteText).toList(),
                status.counts().connections(),
                stats.connectionChanges());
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
        RoleBeans roles = new RoleBeans(stats);
        if (status.standalone()) {
            String top = "name0=StandaloneServer_port" + stats.configured().clientPort();
            beans.put(top, roles::server);
            beans.put(top + ",name1=InMemoryDataTree", roles::tree);
            beans.putAll(connections.refresh(top, 1));
            return beans;
        }
        MemberBeans members = new MemberBeans(stats);
        long self = stats.configured().serverId();
        String top = "name0=ReplicatedServer_id" + self;
        beans.put(top, members::ensemble);
        for (ServerStats.Peer peer : stats.peers()) {
            beans.put(top + ",name1=replica." + peer.id(), () -> members.other(peer.id()));
        }
        // A server that a reconfiguration has removed keeps its bean.
        String own = top + ",name1=replica." + self;
        beans.put(own, members::self);
        String role = own + ",name2=" + role(status);
        beans.put(role, () -> roles.of(status.state()));
        if (status.readOnly()) {
            // The election goes on.
            beans.put(own + ",name2=LeaderElection", roles::server);
        }
        if (status.isActive() || status.readOnly()) {
            beans.put(role + ",name3=InMemoryDataTree", roles::tree);
        }
        if (status.serving() || status.holding() || status.readOnly()) {
            beans.putAll(connections.refresh(role, 3));
        }
        for (PeerSocket learner : stats.learnerSockets()) {
            String name = "%s,name3=Learner_Connections,name4=%s,name5=\"id:%s\""
                    .formatted(role, ObjectName.quote(learner.remoteText()), learner.learner());
            beans.put(name, () -> roles.learner(learner));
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

    @Override
    public synchronized void close() {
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
