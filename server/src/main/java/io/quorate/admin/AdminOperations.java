package io.quorate.admin;

import io.quorate.model.SessionId;
import io.quorate.replica.LinkId;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/// What an operator can reset, set or close on a running server. A server without such a part does nothing.
public interface AdminOperations {

    AdminOperations NONE = new AdminOperations() {};

    /// Resets the server-wide counters and latencies.
    default void resetTotals() {}

    /// Resets the minimum, average and maximum of the request latency, but no counter or histogram.
    default void resetLatency() {}

    default void resetMaxLatency() {}

    default void resetPackets() {}

    default void resetAuthFailures() {}

    default void resetHandshakesWithoutCertificate() {}

    default void resetProposalSizes() {}

    /// Changes a limit until the next reload or restart.
    ///
    /// @param key as in zoo.cfg
    /// @throws IllegalArgumentException if the value is invalid
    default void set(String key, Number value) {}

    /// Closes the connection of a follower or observer, which then connects again.
    default void terminateLink(LinkId link) {}

    /// Resets the counters and latencies of each connection.
    default void resetConnections() {}

    /// Closes the session of a client that is connected to this server.
    default void terminateSession(SessionId session) {}

    /// Closes the connection from `remote`. The client can resume its session on another connection.
    default void terminateConnection(InetSocketAddress remote) {}

    /// Resets the counters and latencies of the connection from `remote`.
    default void resetConnection(InetSocketAddress remote) {}

    /// Resets the traffic counters of the observers.
    default void resetObservers() {}

    /// Closes the given percentage of the client connections.
    ///
    /// @return the number of closed connections
    default int shedConnections(int percentage) {
        return 0;
    }

    /// Returns the reply to a {@link RejoinWord}; null closes the connection. May block.
    default @Nullable String rejoin(String argument, InetAddress from) {
        return null;
    }
}
