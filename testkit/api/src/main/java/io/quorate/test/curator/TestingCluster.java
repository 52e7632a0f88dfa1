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

/// An ensemble, which serves after {@link #start}. Servers are numbered in the order of their specs, and all have the
/// settings of all specs.
public class TestingCluster implements Closeable {
    /// Curator's, and its shortest session timeout.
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

    /// @param specs each server, and the members that it knows: all of them
    public TestingCluster(Map<InstanceSpec, Collection<InstanceSpec>> specs) {
        this(members(specs));
    }

    public TestingCluster(Collection<InstanceSpec> specs) {
        // Not List.copyOf, in which nobody may search for null.
        this.specs = Collections.unmodifiableList(new ArrayList<>(specs));
        zk = prepare(this.specs);
        for (int number = 1; number <= specs.size(); number++) {
            String address = zk.connectString(number);
            this.specs.get(number - 1).boundTo(Integer.parseInt(address.substring(address.indexOf(':') + 1)));
            servers.add(new TestingZooKeeperServer(zk, number, this.specs));
        }
    }

    private static Collection<InstanceSpec> members(Map<InstanceSpec, Collection<InstanceSpec>> specs) {
        if (!specs.values().stream().allMatch(known -> Set.copyOf(known).equals(specs.keySet()))) {
            throw new IllegalArgumentException(
                    "servers with different members; expected each to know exactly those of this cluster");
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
        // ZooKeeper's default: tests that were written for it expect empty containers to stay for a while.
        builder.set("znode.container.checkIntervalMs", Integer.getInteger("znode.container.checkIntervalMs", 60_000));
        for (InstanceSpec spec : specs) {
            builder.ports(spec.wantedPort()).directories(spec.getDataDirectory().toPath());
            if (spec.getMaxClientCnxns() >= 0) {
                builder.set("maxClientCnxns", spec.getMaxClientCnxns());
            }
            spec.getCustomProperties().forEach(builder::set);
        }
        try {
            return builder.start();
        } catch (RuntimeException e) {
            specs.forEach(InstanceSpec::abandon);
            throw e;
        }
    }

    public static Map<InstanceSpec, Collection<InstanceSpec>> makeSpecs(int servers) {
        return makeSpecs(servers, true);
    }

    /// @param fromOne whether their ids begin with 1
    public static Map<InstanceSpec, Collection<InstanceSpec>> makeSpecs(int servers, boolean fromOne) {
        List<InstanceSpec> all = IntStream.rangeClosed(1, servers)
                .mapToObj(id -> new InstanceSpec(null, -1, -1, -1, true, fromOne ? id : -1))
                .collect(Collectors.toUnmodifiableList());
        var specs = new LinkedHashMap<InstanceSpec, Collection<InstanceSpec>>();
        all.forEach(spec -> specs.put(spec, all));
        return specs;
    }

    /// For the faults that Curator's class does not have.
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

    /// The servers serve when this returns.
    public void start() throws Exception {
        for (TestingZooKeeperServer server : servers) {
            server.start();
        }
    }

    /// Their data stay.
    public void stop() throws IOException {
        servers.forEach(TestingZooKeeperServer::kill);
    }

    /// @return whether it is one of these servers
    public boolean killServer(InstanceSpec spec) throws Exception {
        int index = specs.indexOf(spec);
        if (index >= 0) {
            servers.get(index).kill();
        }
        return index >= 0;
    }

    /// @return whether it is one of these servers
    public boolean restartServer(InstanceSpec spec) throws Exception {
        int index = specs.indexOf(spec);
        if (index >= 0) {
            servers.get(index).restart();
        }
        return index >= 0;
    }

    /// The server to which the client is connected; null if there is none.
    public @Nullable InstanceSpec findConnectionInstance(ZooKeeper client) throws Exception {
        int number = zk.serverOf(client.getSessionId());
        return number == 0 ? null : specs.get(number - 1);
    }

    @Override
    public void close() throws IOException {
        zk.close();
        for (TestingZooKeeperServer server : servers) {
            server.ended();
        }
    }
}
