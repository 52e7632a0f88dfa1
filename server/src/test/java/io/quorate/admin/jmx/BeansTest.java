package io.quorate.admin.jmx;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.CapturedLog;
import io.quorate.admin.FixedServerStats;
import io.quorate.admin.ServerStats;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import org.junit.jupiter.api.Test;

final class BeansTest {
    private final MBeanServer room = MBeanServerFactory.newMBeanServer();

    private static ObjectName name(String keys) throws Exception {
        return new ObjectName("org.apache.ZooKeeperService:" + keys);
    }

    @Test
    void closeUnregistersAllBeans() throws Exception {
        ServerStats stats = new FixedServerStats(FixedServerStats.STANDALONE);
        try (Beans beans = new Beans(stats, () -> room)) {
            beans.refresh();
            int port = stats.configured().clientPort();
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
            assertThat(room.getMBeanInfo(name(client)).getAttributes()).hasSize(16);
            assertThat(room.getAttribute(name(client), "SourceIP")).isEqualTo("127.0.0.1:50000");
            assertThat(room.getAttribute(name(client), "LastOperation")).isEqualTo("GETD");
            assertThat(room.getAttribute(name(client), "EphemeralNodes"))
                    .isEqualTo(new String[] {"/lock-1", "/lock-2"});
        }
    }

    @Test
    void beansOfMembersFollowAReconfiguration() throws Exception {
        var peers = new AtomicReference<>(List.of(peer(1, "old"), peer(3, "self")));
        ServerStats fixed = new FixedServerStats(FixedServerStats.LEADER);
        InvocationHandler current = (_, method, arguments) ->
                method.getName().equals("peers") ? peers.get() : method.invoke(fixed, arguments);
        var stats = (ServerStats)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {ServerStats.class}, current);
        String prefix = "name0=ReplicatedServer_id3,name1=replica.";
        try (Beans beans = new Beans(stats, () -> room)) {
            beans.refresh();
            assertThat(room.getAttribute(name(prefix + 3), "PartOfEnsemble")).isEqualTo(true);

            peers.set(List.of(peer(1, "new")));
            beans.refresh();

            assertThat(room.getAttribute(name(prefix + 1), "QuorumAddress")).isEqualTo("new:2888");
            assertThat(room.getAttribute(name(prefix + 3), "PartOfEnsemble")).isEqualTo(false);
        }
    }

    private static ServerStats.Peer peer(long id, String host) {
        return new ServerStats.Peer(id, host, List.of(host + ":2888"), List.of(host + ":3888"), "", "", true);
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
