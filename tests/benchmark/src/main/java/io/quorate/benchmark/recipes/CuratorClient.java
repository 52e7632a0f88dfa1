package io.quorate.benchmark.recipes;

import io.quorate.benchmark.load.TlsKeys;
import io.quorate.benchmark.recipes.RecipeClient.Instance;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.curator.utils.CloseableUtils;
import org.apache.curator.x.discovery.ServiceCache;
import org.apache.curator.x.discovery.ServiceDiscovery;
import org.apache.curator.x.discovery.ServiceDiscoveryBuilder;
import org.apache.curator.x.discovery.ServiceInstance;
import org.apache.curator.x.discovery.ServiceType;
import org.apache.curator.x.discovery.details.InstanceSerializer;
import org.apache.curator.x.discovery.details.JsonInstanceSerializer;
import org.apache.curator.x.discovery.details.ServiceCacheListener;
import org.apache.zookeeper.ClientCnxnSocketNetty;
import org.apache.zookeeper.client.ZKClientConfig;
import org.jspecify.annotations.Nullable;

/// A session of Curator. It gets every saving that an application could make: it does not track the ensemble's
/// configuration, does not look up its own address, and shares one serializer, which is costly to create.
public final class CuratorClient implements RecipeClient {
    private static final InstanceSerializer<Void> JSON = new JsonInstanceSerializer<>(Void.class);

    private final CuratorFramework curator;
    private final ServiceDiscovery<Void> discovery;

    private CuratorClient(CuratorFramework curator) {
        this.curator = curator;
        discovery = ServiceDiscoveryBuilder.builder(Void.class)
                .client(curator)
                .basePath(REGISTRY)
                .serializer(JSON)
                .build();
    }

    static CuratorClient connect(String server) throws Exception {
        return connect(server, null);
    }

    /// @param keys null without TLS
    public static CuratorClient connect(String server, @Nullable TlsKeys keys) throws Exception {
        int timeoutMillis = Math.toIntExact(SESSION_TIMEOUT.toMillis());
        CuratorFramework curator = CuratorFrameworkFactory.builder()
                .connectString(server)
                .sessionTimeoutMs(timeoutMillis)
                .retryPolicy(new ExponentialBackoffRetry(1000, 3))
                .ensembleTracker(false)
                .zkClientConfig(config(keys))
                .build();
        // blockUntilConnected returns before the listeners are called, and then the discovery may register twice.
        var connected = new CountDownLatch(1);
        curator.getConnectionStateListenable().addListener((_, _) -> connected.countDown());
        curator.start();
        if (!connected.await(timeoutMillis, TimeUnit.MILLISECONDS)) {
            curator.close();
            throw new IOException("Curator cannot connect to " + server);
        }
        var client = new CuratorClient(curator);
        client.discovery.start();
        return client;
    }

    private static ZKClientConfig config(@Nullable TlsKeys keys) {
        var config = new ZKClientConfig();
        if (keys != null) {
            config.setProperty(ZKClientConfig.SECURE_CLIENT, "true");
            config.setProperty(ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET, ClientCnxnSocketNetty.class.getName());
            for (String store : List.of("zookeeper.ssl.keyStore", "zookeeper.ssl.trustStore")) {
                config.setProperty(store + ".location", keys.file().toString());
                config.setProperty(store + ".password", TlsKeys.PASSWORD);
            }
        }
        return config;
    }

    public CuratorFramework curator() {
        return curator;
    }

    private static final class NumberedMutex extends InterProcessMutex implements Mutex {
        private static final int SEQUENCE_DIGITS = 10;

        NumberedMutex(CuratorFramework curator, String path) {
            super(curator, path);
        }

        @Override
        public void hold(LongConsumer section) throws Exception {
            acquire();
            try {
                String path = getLockPath();
                section.accept(Long.parseLong(path, path.length() - SEQUENCE_DIGITS, path.length(), 10));
            } finally {
                release();
            }
        }
    }

    @Override
    public Mutex lock(String path) {
        return new NumberedMutex(curator, path);
    }

    @Override
    public AutoCloseable register(Instance instance) throws Exception {
        var registered = new ServiceInstance<Void>(
                SERVICE,
                instance.id(),
                instance.address(),
                instance.port(),
                null,
                null,
                System.currentTimeMillis(),
                ServiceType.DYNAMIC,
                null,
                true);
        discovery.registerService(registered);
        return () -> discovery.unregisterService(registered);
    }

    @Override
    public Supplier<List<Instance>> watch(Runnable changed) throws Exception {
        ServiceCache<Void> cache = discovery.serviceCacheBuilder().name(SERVICE).build();
        // The listener does not call getInstances(), which would copy all instances for each event.
        cache.addListener(new ServiceCacheListener() {
            @Override
            public void cacheChanged() {
                changed.run();
            }

            @Override
            public void stateChanged(CuratorFramework client, ConnectionState state) {}
        });
        cache.start();
        return () -> cache.getInstances().stream()
                .map(instance -> new Instance(instance.getId(), instance.getAddress(), instance.getPort()))
                .toList();
    }

    @Override
    public void close() {
        CloseableUtils.closeQuietly(discovery);
        curator.close();
    }
}
