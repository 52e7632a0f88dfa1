package io.quorate.client;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// Repeats the SRV lookup before the client connects, unless the last lookup is recent. As in ZooKeeper's
/// client, a change of the records does not affect an established connection.
final class ServiceRefresh {
    /// ZooKeeper's system property; 0 keeps the first servers.
    private static final String INTERVAL = "zookeeper.hostProvider.dnsSrvRefreshIntervalSeconds";

    private static final long DEFAULT_INTERVAL_SECONDS = 60;

    /// A lease may depend on this connection. The result of a slower lookup is used for a later
    /// attempt.
    private static final long WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final ServiceName service;
    private final long intervalNanos;
    private long askedNanos = System.nanoTime();
    private @Nullable FutureTask<List<ServerAddress>> lookup;
    private volatile @Nullable List<ServerAddress> found;

    ServiceRefresh(ServiceName service, long intervalNanos) {
        this.service = service;
        this.intervalNanos = intervalNanos;
    }

    /// Null if there is nothing to look up.
    static @Nullable ServiceRefresh of(@Nullable String service) {
        long seconds = Long.getLong(INTERVAL, DEFAULT_INTERVAL_SECONDS);
        return service == null || seconds <= 0
                ? null
                : new ServiceRefresh(new ServiceName(service), TimeUnit.SECONDS.toNanos(seconds));
    }

    /// @param known the servers to keep if DNS does not reply
    List<ServerAddress> servers(List<ServerAddress> known) {
        FutureTask<List<ServerAddress>> running = lookup;
        boolean due = System.nanoTime() - askedNanos >= intervalNanos;
        if (due && (running == null || running.isDone())) {
            askedNanos = System.nanoTime();
            running = new FutureTask<>(() -> found = service.servers());
            lookup = running;
            Daemons.start("client-lookup", running);
            try {
                running.get(WAIT_NANOS, TimeUnit.NANOSECONDS);
            } catch (ExecutionException | TimeoutException | InterruptedException ignored) {
                // The ensemble may be healthy even though DNS is not.
            }
        }
        return Objects.requireNonNullElse(found, known);
    }
}
