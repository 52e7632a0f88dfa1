package io.quorate.test.curator;

import io.quorate.test.Zk;
import java.io.Closeable;
import java.io.IOException;
import java.util.Collection;
import java.util.List;

/// One server of a {@link TestingCluster}.
public class TestingZooKeeperServer implements Closeable {
    private final Zk zk;
    private final int number;
    private final List<InstanceSpec> specs;
    private boolean running;
    private boolean closed;

    TestingZooKeeperServer(Zk zk, int number, List<InstanceSpec> specs) {
        this.zk = zk;
        this.number = number;
        this.specs = specs;
    }

    public InstanceSpec getInstanceSpec() {
        return specs.get(number - 1);
    }

    /// Returns the specs of all servers of the ensemble.
    public Collection<InstanceSpec> getInstanceSpecs() {
        return specs;
    }

    public int getLocalPort() {
        return getInstanceSpec().getPort();
    }

    /// Starts the server, unless it is already running.
    public synchronized void start() throws Exception {
        if (!running) {
            restart();
        }
    }

    public synchronized void restart() throws Exception {
        if (closed) {
            throw new IllegalStateException("server " + number + " is closed; use stop() if you want to restart it");
        }
        zk.restart(number);
        running = true;
    }

    public synchronized void kill() {
        if (!closed) {
            zk.kill(number);
            running = false;
        }
    }

    /// Stops the server and keeps its data. If `maxClientHoldMillis` is set, a leader hands over first.
    public synchronized void stop() throws IOException {
        if (!closed) {
            zk.stop(number);
            running = false;
        }
    }

    /// Stops the server permanently. Deletes its directory if {@link InstanceSpec#deleteDataDirectoryOnClose}
    /// is true.
    @Override
    public synchronized void close() throws IOException {
        stop();
        markClosed();
    }

    synchronized void markClosed() throws IOException {
        if (!closed) {
            closed = true;
            getInstanceSpec().cleanUp();
        }
    }
}
