package io.quorate.test.curator;

import io.quorate.test.Zk;
import io.quorate.test.ZkBuilder;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/// An ensemble that accepts clients after {@link #start}. Servers are numbered in the order of their specs. The
/// settings of all specs are merged and apply to every server.
///
/// An election disconnects all clients, as in ZooKeeper, unless the custom property `maxClientHoldMillis` is set.
public class TestingCluster implements Closeable {
    /// Curator's default tick time, which is also its minimum session timeout.
    private static final int TICK_MILLIS = 1000;

    private final List<InstanceSpec> specs;
    private final List<TestingZooKeeperServer> servers = new ArrayList<>();
    private final Zk zk;

    public TestingCluster(int servers) {
        this(makeSpecs(servers));
    }

    public TestingCluster(InstanceSpec... specs) {
        this(List.of(specs));
    }

    /// Creates an ensemble from the result of {@link #makeSpecs}.
    ///
    /// @param specs maps each server to its members, which must be all servers of the ensemble
    public TestingCluster(Map<InstanceSpec, Collection<InstanceSpec>> specs) {
        this(members(specs));
    }

    public TestingCluster(Collection<InstanceSpec> specs) {
        // Not List.copyOf, whose indexOf and contains throw on null.
        this.specs = Collections.unmodifiableList(new ArrayList<>(specs));
        zk = prepare(this.specs);
        for (int number = 1; number <= specs.size(); number++) {
            String address = zk.connectString(number);
            this.specs.get(number - 1).setBoundPort(Integer.parseInt(address.substring(address.indexOf(':') + 1)));
            servers.add(new TestingZooKeeperServer(zk, number, this.specs));
        }
    }

    private static Collection<InstanceSpec> members(Map<InstanceSpec, Collection<InstanceSpec>> specs) {
        if (!specs.values().stream().allMatch(known -> Set.copyOf(known).equals(specs.keySet()))) {
            throw new IllegalArgumentException(
                    "the servers have different member lists; each must list exactly the servers of this cluster");
        }
        return specs.keySet();
    }

    private static Zk prepare(List<InstanceSpec> specs) {
        ZkBuilder builder = Zk.builder().servers(specs.size()).stopped();
        int tick = specs.stream()
                .mapToInt(InstanceSpec::getTickTime)
                .filter(millis -> millis > 0)
                .findFirst()
                .orElse(TICK_MILLIS);
        builder.set("tickTime", tick).set("minSessionTimeout", tick);
        // Use ZooKeeper's default: tests written for it expect empty containers to remain for a while.
        builder.set("znode.container.checkIntervalMs", Integer.getInteger("znode.container.checkIntervalMs", 60_000));
        for (InstanceSpec spec : specs) {
            builder.ports(spec.requestedPort())
                    .directories(spec.getDataDirectory().toPath());
            if (spec.getMaxClientCnxns() >= 0) {
                builder.set("maxClientCnxns", spec.getMaxClientCnxns());
            }
            spec.getCustomProperties().forEach(builder::set);
        }
        try {
            return builder.start();
        } catch (RuntimeException e) {
            specs.forEach(InstanceSpec::cleanUpAfterFailedStart);
            throw e;
        }
    }

    public static Map<InstanceSpec, Collection<InstanceSpec>> makeSpecs(int servers) {
        return makeSpecs(servers, true);
    }

    /// Returns default specs for an ensemble.
    ///
    /// @param resetIds whether the server ids start at 1
    public static Map<InstanceSpec, Collection<InstanceSpec>> makeSpecs(int servers, boolean resetIds) {
        List<InstanceSpec> all = IntStream.rangeClosed(1, servers)
                .mapToObj(id -> new InstanceSpec(null, -1, -1, -1, true, resetIds ? id : -1))
                .collect(Collectors.toUnmodifiableList());
        var specs = new LinkedHashMap<InstanceSpec, Collection<InstanceSpec>>();
        all.forEach(spec -> specs.put(spec, all));
        return specs;
    }

    /// Returns the ensemble, to inject faults that Curator's class does not offer.
    public Zk zk() {
        return zk;
    }

    public Collection<InstanceSpec> getInstances() {
        return new ArrayList<>(specs);
    }

    public List<TestingZooKeeperServer> getServers() {
        return new ArrayList<>(servers);
    }

    public String getConnectString() {
        return specs.stream().map(InstanceSpec::getConnectString).collect(Collectors.joining(","));
    }

    /// Starts all servers and returns when they accept clients.
    public void start() throws Exception {
        for (TestingZooKeeperServer server : servers) {
            server.start();
        }
    }

    /// Stops all servers and keeps their data.
    public void stop() throws IOException {
        servers.forEach(TestingZooKeeperServer::kill);
    }

    /// Crashes a server. Returns false if it is not a member of this ensemble.
    public boolean killServer(InstanceSpec spec) throws Exception {
        int index = specs.indexOf(spec);
        if (index >= 0) {
            servers.get(index).kill();
        }
        return index >= 0;
    }

    /// Restarts a server. Returns false if it is not a member of this ensemble.
    public boolean restartServer(InstanceSpec spec) throws Exception {
        int index = specs.indexOf(spec);
        if (index >= 0) {
            servers.get(index).restart();
        }
        return index >= 0;
    }

    /// Returns the server that the client is connected to, or null if it is not connected.
    public @Nullable InstanceSpec findConnectionInstance(ZooKeeper client) throws Exception {
        int number = zk.serverOf(client.getSessionId());
        return number == 0 ? null : specs.get(number - 1);
    }

    @Override
    public void close() throws IOException {
        zk.close();
        for (TestingZooKeeperServer server : servers) {
            server.markClosed();
        }
    }
}
