package io.quorate.runtime;

import io.quorate.replica.Status;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.runtime.lifecycle.ComponentStartException;
import io.quorate.runtime.lifecycle.FailureKind;
import io.quorate.runtime.lifecycle.FatalErrorHandler;
import io.quorate.runtime.lifecycle.ShutdownSequence;
import io.quorate.runtime.monitoring.LiveServerStats;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A running server. It has recovered its state and opened its ports, and runs until it is closed.
public final class Server implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Server.class);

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
    /// @throws StartFailedException if a port is in use
    public static Server start(ServerConfig config, IntConsumer halt) {
        return start(config, ServerTiming.DEFAULT, halt);
    }

    static Server start(ServerConfig config, ServerTiming timing, IntConsumer halt) {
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
