package io.quorate.test.curator;

import io.quorate.test.Zk;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// A single server. It accepts clients when the constructor returns, unless `start` is false. A port of 0 or
/// less selects a free port.
public class TestingServer implements Closeable {
    private final TestingCluster cluster;
    private final TestingZooKeeperServer server;

    public TestingServer() throws Exception {
        this(true);
    }

    public TestingServer(boolean start) throws Exception {
        this(-1, start);
    }

    public TestingServer(int port) throws Exception {
        this(port, true);
    }

    public TestingServer(int port, boolean start) throws Exception {
        this(port, null, start);
    }

    public TestingServer(int port, @Nullable File directory) throws Exception {
        this(port, directory, true);
    }

    /// Creates a server with the given port and data directory.
    ///
    /// @param directory the data directory, which {@link #close} deletes; null for a temporary directory
    public TestingServer(int port, @Nullable File directory, boolean start) throws Exception {
        this(new InstanceSpec(directory, port, -1, -1, true, -1), start);
    }

    public TestingServer(InstanceSpec spec, boolean start) throws Exception {
        cluster = new TestingCluster(spec);
        server = cluster.getServers().get(0);
        try {
            if (start) {
                server.start();
            }
        } catch (RuntimeException e) {
            cluster.zk().close();
            spec.cleanUpAfterFailedStart();
            throw e;
        }
    }

    /// Returns the ensemble, to inject faults that Curator's class does not offer.
    public Zk zk() {
        return cluster.zk();
    }

    public String getConnectString() {
        return cluster.getConnectString();
    }

    public int getPort() {
        return server.getLocalPort();
    }

    public File getTempDirectory() {
        return server.getInstanceSpec().getDataDirectory();
    }

    public void start() throws Exception {
        server.start();
    }

    /// Stops the server and keeps its data. Another server can then be started with the same port and directory.
    public void stop() throws IOException {
        server.stop();
    }

    public void restart() throws Exception {
        server.restart();
    }

    @Override
    public void close() throws IOException {
        cluster.close();
    }
}
