package io.quorate.systems;

import java.util.concurrent.CountDownLatch;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryForever;

/// Prints whether the Curator of HBase and Hadoop still sees its znodes below `/app` after its session has expired.
final class HBaseCurator {
    private HBaseCurator() {}

    public static void main(String[] arguments) throws Exception {
        String servers = arguments[0];
        probe("chroot", CuratorFrameworkFactory.builder().connectString(servers + "/app"));
        probe(
                "untracked",
                CuratorFrameworkFactory.builder()
                        .connectString(servers + "/app")
                        .ensembleTracker(false));
        probe(
                "namespace",
                CuratorFrameworkFactory.builder().connectString(servers).namespace("app"));
        System.exit(0);
    }

    private static void probe(String name, CuratorFrameworkFactory.Builder builder) throws Exception {
        try (CuratorFramework curator =
                builder.retryPolicy(new RetryForever(100)).build()) {
            var connected = new CountDownLatch(1);
            var reconnected = new CountDownLatch(1);
            curator.getConnectionStateListenable().addListener((client, state) -> {
                if (state.isConnected()) {
                    (state == ConnectionState.CONNECTED ? connected : reconnected).countDown();
                }
            });
            curator.start();
            connected.await();
            // Curator reads the members in the background, and has no event for that.
            Thread.sleep(2000);
            curator.create().forPath("/" + name);
            curator.getZookeeperClient().getZooKeeper().getTestable().injectSessionExpiration();
            reconnected.await();
            System.out.println(name + (curator.checkExists().forPath("/" + name) != null ? " kept" : " lost"));
        }
    }
}
