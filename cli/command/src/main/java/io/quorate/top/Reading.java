package io.quorate.top;

import io.quorate.model.Zxid;
import io.quorate.probe.RunningServer;
import java.util.OptionalDouble;

/// The replies of a server.
///
/// @param nanos when they were complete, from `System.nanoTime()`
record Reading(RunningServer server, long nanos) {
    /// The defaults of `globalOutstandingLimit`: Quorate's and ZooKeeper's.
    private static final int REQUESTS_IN_FLIGHT = 16_384;

    private static final int REQUESTS_IN_FLIGHT_OF_APACHE = 1_000;

    Zxid zxid() {
        return server.zxid().orElse(Zxid.ZERO);
    }

    OptionalDouble waitingRequests() {
        return server.metric("outstanding_requests", "Outstanding: ");
    }

    /// The number of requests in flight at which a server stops reading from its clients.
    int waitingLimit() {
        int others = (int) server.metric("quorum_size").orElse(1) - 1;
        return (server.isQuorate() ? REQUESTS_IN_FLIGHT : REQUESTS_IN_FLIGHT_OF_APACHE) / Math.max(1, others);
    }

    boolean isFull() {
        return waitingRequests().orElse(0) >= waitingLimit();
    }
}
