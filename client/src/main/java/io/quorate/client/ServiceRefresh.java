package io.quorate.client;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Repeats the SRV lookup before the client connects, unless the last lookup is recent. As in ZooKeeper's
/// client, a change of the records does not affect an established connection.
final class ServiceRefresh {
    /// ZooKeeper's system property; 0 keeps the first servers.
    private static final String INTERVAL = "zookeeper.hostProvider.dnsSrvRefreshIntervalSeconds";

    private static final long DEFAULT_INTERVAL_SECONDS = 60;

    private final ServiceName service;
    private final long intervalNanos;
    private long askedNanos = System.nanoTime();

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
        if (System.nanoTime() - askedNanos < intervalNanos) {
            return known;
        }
        try {
            return service.servers();
        } catch (IllegalArgumentException ignored) {
            // The ensemble may be healthy even though DNS is not.
            return known;
        } finally {
            askedNanos = System.nanoTime();
        }
    }
}
