package io.quorate.admin.jmx;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.CapturedLog;
import io.quorate.admin.FixedServerStats;
import io.quorate.admin.ServerStats;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import org.apache.zookeeper.server.ConnectionMXBean;
import org.apache.zookeeper.server.DataTreeMXBean;
import org.apache.zookeeper.server.ZooKeeperServerMXBean;
import org.apache.zookeeper.server.quorum.LeaderMXBean;
import org.apache.zookeeper.server.quorum.LocalPeerMXBean;
import org.apache.zookeeper.server.quorum.QuorumMXBean;
import org.junit.jupiter.api.Test;

final class BeansTest {
    private final MBeanServer room = MBeanServerFactory.newMBeanServer();

    private static ObjectName name(String keys) throws Exception {
        return new ObjectName("org.apache.ZooKeeperService:" + keys);
    }

    /// Tools read attributes by name, and expect the types of ZooKeeper's MBean interfaces.
    private void assertAsIn(Class<?> apache, String keys) throws Exception {
        Map<String, String> known = Arrays.stream(apache.getMethods())
                .filter(method -> method.getParameterCount() == 0)
                .collect(Collectors.toMap(
                        method -> method.getName().replaceFirst("^(get|is)", ""),
                        method -> method.getReturnType().getName(),
                        (one, _) -> one));
        for (MBeanAttributeInfo attribute : room.getMBeanInfo(name(keys)).getAttributes()) {
            assertThat(known).containsEntry(attribute.getName(), attribute.getType());
        }
        for (var operation : room.getMBeanInfo(name(keys)).getOperations()) {
            assertThat(Arrays.stream(apache.getMethods()).map(Method::getName)).contains(operation.getName());
        }
    }

    @Test
    void standaloneServerHasZooKeepersBeanNames() throws Exception {
        ServerStats stats = new FixedServerStats(FixedServerStats.STANDALONE);
        try (Beans beans = new Beans(stats, () -> room)) {
            beans.refresh();
            int port = stats.configured().clientPort();
            assertAsIn(ZooKeeperServerMXBean.class, "name0=StandaloneServer_port" + port);
            assertAsIn(DataTreeMXBean.class, "name0=StandaloneServer_port" + port + ",name1=InMemoryDataTree");
            assertThat(room.getAttribute(
                            name("name0=StandaloneServer_port" + port + ",name1=InMemoryDataTree"), "NodeCount"))
                    .isEqualTo(stats.status().counts().znodes());
        }
        assertThat(room.queryNames(name("*"), null)).isEmpty();
    }

    @Test
    void connectionBeanShowsItsClient() throws Exception {
        ServerStats stats = new FixedServerStats(FixedServerStats.STANDALONE);
        try (Beans beans = new Beans(stats, () -> room)) {
            beans.refresh();
            String client = "name0=StandaloneServer_port" + stats.configured().clientPort()
                    + ",name1=Connections,name2=127.0.0.1,name3=" + FixedServerStats.OWNER;
            assertAsIn(ConnectionMXBean.class, client);
            assertThat(room.getMBeanInfo(name(client)).getAttributes()).hasSize(16);
            assertThat(room.getAttribute(name(client), "SourceIP")).isEqualTo("127.0.0.1:50000");
            assertThat(room.getAttribute(name(client), "LastOperation")).isEqualTo("GETD");
            assertThat(room.getAttribute(name(client), "EphemeralNodes"))
                    .isEqualTo(new String[] {"/lock-1", "/lock-2"});
        }
    }

    @Test
    void leaderHasALeaderBean() throws Exception {
        try (Beans beans = new Beans(new FixedServerStats(FixedServerStats.LEADER), () -> room)) {
            beans.refresh();
            beans.refresh();
            int id = 3;
            assertAsIn(QuorumMXBean.class, "name0=ReplicatedServer_id" + id);
            assertAsIn(LocalPeerMXBean.class, "name0=ReplicatedServer_id" + id + ",name1=replica." + id);
            assertAsIn(LeaderMXBean.class, "name0=ReplicatedServer_id" + id + ",name1=replica." + id + ",name2=Leader");
        }
    }

    @Test
    void onlyAMissingBeanIsSkippedSilently() throws Exception {
        var fixed = new AtomicReference<>(new FixedServerStats(FixedServerStats.STANDALONE));
        InvocationHandler current = (_, method, arguments) -> method.invoke(fixed.get(), arguments);
        var stats = (ServerStats)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {ServerStats.class}, current);
        try (Beans beans = new Beans(stats, () -> room)) {
            beans.refresh();
            room.unregisterMBean(name("name0=StandaloneServer_port2181"));
            fixed.set(new FixedServerStats(FixedServerStats.LEADER));
            assertThat(CapturedLog.of(Beans.class, beans::refresh)).isEmpty();

            ObjectName ensemble = name("name0=ReplicatedServer_id3");
            room.unregisterMBean(ensemble);
            room.registerMBean(new IrremovableBean(), ensemble);
            fixed.set(new FixedServerStats(FixedServerStats.STANDALONE));
            assertThat(CapturedLog.of(Beans.class, beans::refresh))
                    .singleElement()
                    .asString()
                    .startsWith("[WARN]")
                    .contains("MBeanRegistrationException");
        }
    }

    private static final class IrremovableBean extends StandardMBean {
        IrremovableBean() {
            super(() -> {}, Runnable.class, false);
        }

        @Override
        public void preDeregister() throws IOException {
            throw new IOException("it is in use");
        }
    }
}
