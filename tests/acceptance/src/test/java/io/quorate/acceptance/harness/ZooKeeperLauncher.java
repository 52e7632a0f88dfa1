package io.quorate.acceptance.harness;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import javax.management.MBeanServerFactory;
import javax.security.sasl.SaslException;
import org.apache.zookeeper.jmx.MBeanRegistry;
import org.apache.zookeeper.server.DatadirCleanupManager;
import org.apache.zookeeper.server.ServerConfig;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.ZooKeeperServerMain;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.quorum.CommitProcessor;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;
import org.apache.zookeeper.util.ServiceUtils;
import org.slf4j.LoggerFactory;

/// Runs a ZooKeeper server as its main class does, but can stop it again. Only {@link ZooKeeperLoader} loads this
/// class.
public final class ZooKeeperLauncher implements AutoCloseable {
    /// Completes with the action that stops the server.
    private final CompletableFuture<Runnable> started = new CompletableFuture<>();

    private final DatadirCleanupManager purge;
    private final Thread main;

    public ZooKeeperLauncher(Path file, IntConsumer exit)
            throws QuorumPeerConfig.ConfigException, ReflectiveOperationException {
        ServiceUtils.setSystemExitProcedure(exit::accept);
        var config = new QuorumPeerConfig();
        config.parse(file.toString());
        // Servers of different ensembles register beans with the same names.
        Field beans = MBeanRegistry.class.getDeclaredField("mBeanServer");
        beans.setAccessible(true);
        beans.set(MBeanRegistry.getInstance(), MBeanServerFactory.newMBeanServer());
        purge = new DatadirCleanupManager(
                config.getDataDir(),
                config.getDataLogDir(),
                config.getSnapRetainCount(),
                config.getPurgeIntervalInMs());
        purge.start();
        main = Thread.ofPlatform().name("zookeeper").start(() -> exit.accept(run(config)));
        Runnable _ = started.join();
    }

    private int run(QuorumPeerConfig config) {
        try {
            if (config.isDistributed()) {
                runPeer(config);
            } else {
                runStandalone(config);
            }
            return 0;
        } catch (Exception | Error e) { // the edge of a thread
            LoggerFactory.getLogger(ZooKeeperLauncher.class).error("Exiting abnormally", e);
            boolean _ = started.completeExceptionally(e);
            return 1;
        }
    }

    private void runPeer(QuorumPeerConfig config) throws Exception {
        new QuorumPeerMain() {
            @Override
            protected QuorumPeer getQuorumPeer() throws SaslException {
                return new QuorumPeer() {
                    @Override
                    public synchronized void start() {
                        super.start();
                        boolean _ = started.complete(this::shutdown);
                    }

                    @Override
                    public void setZKDatabase(ZKDatabase unused) {
                        super.setZKDatabase(new PatientDatabase(getTxnFactory()));
                    }
                };
            }
        }.runFromConfig(config);
    }

    /// A peer that leaves its role replays the rest of its log, without waiting for the thread that applies txns. If
    /// that thread is in the middle of one, the peer fails with "Committed proposal cached out of order" and keeps
    /// its ports open. This database waits for the thread.
    private static final class PatientDatabase extends ZKDatabase {
        PatientDatabase(FileTxnSnapLog files) {
            super(files);
        }

        @Override
        public long fastForwardDataBase() throws IOException {
            var threads = new Thread[2 * Thread.activeCount()];
            for (Thread thread : Arrays.copyOf(threads, Thread.enumerate(threads))) {
                // Each running server has its own class loader, so this matches only its own thread.
                if (thread instanceof CommitProcessor) {
                    awaitEnd(thread);
                }
            }
            return super.fastForwardDataBase();
        }

        private static void awaitEnd(Thread thread) {
            try {
                // Limited, since the thread may need a lock that the caller holds.
                boolean _ = thread.join(Duration.ofSeconds(2));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void runStandalone(QuorumPeerConfig config) throws Exception {
        var standalone = new ServerConfig();
        standalone.readFrom(config);
        new ZooKeeperServerMain() {
            @Override
            protected void serverStarted() {
                boolean _ = started.complete(this::close);
            }
        }.runFromConfig(standalone);
    }

    @Override
    public void close() {
        purge.shutdown();
        Runnable stop = started.join();
        try {
            // A peer that changes its role during the shutdown misses it.
            do {
                stop.run();
            } while (!main.join(Duration.ofSeconds(2)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
