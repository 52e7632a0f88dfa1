package io.quorate.runtime;

import io.quorate.model.ServerId;
import io.quorate.replica.Status;
import io.quorate.runtime.configuration.ConfigReader;
import io.quorate.runtime.configuration.InvalidConfigException;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.runtime.lifecycle.ComponentStartException;
import io.quorate.runtime.lifecycle.FailureKind;
import io.quorate.runtime.lifecycle.FatalErrorHandler;
import io.quorate.runtime.lifecycle.ShutdownSequence;
import io.quorate.runtime.monitoring.LiveServerStats;
import io.quorate.transport.NettyVersion;
import io.quorate.transport.PeerFailures;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A running server. It has recovered its state and opened its ports, and runs until it is closed.
public final class Server implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Server.class);
    private static final long POLL_MILLIS = 5;

    private final ShutdownSequence shutdown;
    private final LiveServerStats stats;

    private Server(ShutdownSequence shutdown, LiveServerStats stats) {
        this.shutdown = shutdown;
        this.stats = stats;
    }

    /// Starts a server and returns when its ports are open. The leader election may still be running.
    ///
    /// @param halt called with an exit code after a fatal error; should end the process
    /// @throws io.quorate.storage.StorageFailure if the directories cannot be used
    /// @throws StartFailedException if a port is in use, or an older Netty comes first on the class path
    public static Server start(ServerConfig config, IntConsumer halt) {
        return start(config, ServerTiming.DEFAULT, halt);
    }

    /// Starts a single server without a configuration file, and returns when it serves. By default it listens on a free
    /// port of the loopback address, and has no admin server. It ignores system properties.
    ///
    /// @param settings further keys of `zoo.cfg`, such as `clientPort`
    /// @param halt as for {@link #start}
    /// @throws TimeoutException if it does not serve a minute after it has loaded its data; it is then closed
    public static Server startStandalone(Path dataDir, Map<String, String> settings, IntConsumer halt)
            throws InvalidConfigException, InterruptedException, TimeoutException {
        Map<String, String> entries = new HashMap<>(
                Map.of("clientPort", "0", "clientPortAddress", "127.0.0.1", "admin.enableServer", "false"));
        entries.putAll(settings);
        entries.put("dataDir", dataDir.toAbsolutePath().toString());
        ServerConfig config = ConfigReader.of(new ServerId(1), entries, new Properties());
        config.warnings().forEach(LOG::warn);
        Server server = start(config, halt);
        try {
            server.awaitServing(Duration.ofMinutes(1));
            return server;
        } catch (InterruptedException | TimeoutException e) {
            server.close();
            throw e;
        }
    }

    static Server start(ServerConfig config, ServerTiming timing, IntConsumer halt) {
        NettyVersion.problem().ifPresent(problem -> {
            throw new StartFailedException(ExitCode.UNEXPECTED, new IllegalStateException(problem));
        });
        ShutdownSequence shutdown = new ShutdownSequence();
        try {
            return new Server(
                    shutdown, new ServerAssembly(config, timing, new FatalErrorHandler(halt), shutdown).assemble());
        } catch (RuntimeException e) {
            shutdown.stop();
            if (e instanceof ComponentStartException failure) {
                throw new StartFailedException(exitCodeOf(failure.kind()), failure.reason());
            }
            throw e;
        }
    }

    private static ExitCode exitCodeOf(FailureKind kind) {
        return switch (kind) {
            case UNEXPECTED -> ExitCode.UNEXPECTED;
            case INVALID_CONFIGURATION -> ExitCode.INVALID_INVOCATION;
            case SNAPSHOT -> ExitCode.SNAPSHOT;
            case QUORUM_PORT -> ExitCode.QUORUM_PORT;
        };
    }

    /// The port clients connect to; -1 for none.
    public int clientPort() {
        return stats.configured().clientPort();
    }

    /// The address of the plain client port, for clients on this machine.
    ///
    /// @throws IllegalStateException if there is no such port
    public String connectString() {
        if (clientPort() < 0) {
            throw new IllegalStateException("this server has no clientPort");
        }
        String host = stats.config().clients().host();
        if (host == null || host.matches("[0.:\\[\\]]*")) {
            return "127.0.0.1:" + clientPort();
        }
        return (host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host) + ":" + clientPort();
    }

    /// Waits until this server serves clients. A member of an ensemble needs a majority for that.
    public void awaitServing(Duration timeout) throws InterruptedException, TimeoutException {
        long beginNanos = System.nanoTime();
        while (!status().serving()) {
            if (System.nanoTime() - beginNanos > TimeUnit.NANOSECONDS.convert(timeout)) {
                throw new TimeoutException(
                        "the server does not serve after " + timeout.toMillis() + " ms; see its log");
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    /// Whether a start has nothing more to wait for: this server does its work, or it has no leader to find.
    boolean hasSettled() {
        Status status = status();
        if (status.isActive() || stats.recentEvents().impasse() != null) {
            return true;
        }
        List<ServerId> others = new ArrayList<>(status.config().voterIds());
        others.remove(stats.config().membership().self());
        boolean someAreDown = others.removeAll(stats.recentEvents().peerFailures().stream()
                .map(PeerFailures.Current::server)
                .toList());
        // The voters that are down may be started only after this server.
        return someAreDown && !status.config().isQuorum(others);
    }

    /// Returns the status that the replica published last.
    public Status status() {
        return stats.status();
    }

    /// Stops accepting clients, hands over if this server leads, and answers the requests that were read. Then
    /// closes the connections, flushes the log, and unlocks the directories.
    @Override
    public void close() {
        shutdown.stop();
        LOG.info("Stopped");
    }
}
