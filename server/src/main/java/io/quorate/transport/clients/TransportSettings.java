package io.quorate.transport.clients;

/// The limits of the client port. Each limits a resource that a client could otherwise exhaust.
///
/// @param backlog the length of the OS's accept queue; -1: the system default
/// @param slowMillis requests that take longer are logged; 0: none are
public record TransportSettings(
        Connections connections,
        Requests requests,
        Memory memory,
        ConnectionThrottle.Settings connectionThrottle,
        int backlog,
        int slowMillis) {
    /// @param perAddress the maximum connections from one IP address (`maxClientCnxns`); 0: no limit
    /// @param total the maximum connections in total (`maxCnxns`); 0: no limit
    /// @param sessionlessTimeoutMillis how long a connection may take to send its complete first frame
    public record Connections(int perAddress, int total, int sessionlessTimeoutMillis) {}

    /// @param maxFrameBytes the longest frame a client may send (`jute.maxbuffer`); a longer one closes the
    ///     connection
    /// @param outstandingPerConnection the maximum unanswered requests of one connection; at the limit it is not
    ///     read
    /// @param outstanding the maximum unanswered requests in total (`globalOutstandingLimit`); above it,
    ///     connections that have an unanswered request are not read
    /// @param throttle the number of unanswered requests at which all further ones wait
    ///     (`request_throttle_max_requests`); 0: no limit
    /// @param maxWaitMillis requests that wait longer for the throttle are rejected (`throttled_op_wait_time`);
    ///     0: no limit
    /// @param large the configured limit on large requests
    public record Requests(
            int maxFrameBytes,
            int outstandingPerConnection,
            int outstanding,
            int throttle,
            int maxWaitMillis,
            Large large) {}

    /// A large request closes its connection if the large requests in flight would exceed `maxBytes`.
    ///
    /// @param thresholdBytes longer requests count as large (`largeRequestThreshold`); -1: none do
    /// @param maxBytes the maximum total size of large requests (`largeRequestMaxBytes`)
    public record Large(int thresholdBytes, long maxBytes) {
        public static final Large NONE = new Large(-1, 100 << 20);
    }

    /// The memory that clients may use on this server, in bytes.
    ///
    /// @param outputPerConnection the maximum unread output of one client; above it, the connection is closed
    /// @param output the maximum unread output of all clients; above it, slow readers are closed
    /// @param largeRequests the maximum size of large requests arriving or in flight; above it, further ones wait.
    ///     Medium requests may take as much again
    public record Memory(long outputPerConnection, long output, long largeRequests) {
        private static final long MAX_PER_CONNECTION = 128L << 20;

        /// Until a write is committed, each server holds it twice, and the collector may waste as much again. The
        /// writes of all servers add up.
        private static final int REQUEST_SHARE = 32;

        /// The limits for a given heap size.
        static Memory of(long heapBytes) {
            return new Memory(Math.min(MAX_PER_CONNECTION, heapBytes / 4), heapBytes / 4, heapBytes / REQUEST_SHARE);
        }
    }

    /// The default for `globalOutstandingLimit`. ZooKeeper's 1000 is too low for a thousand clients with four
    /// requests in flight each, and here a request costs little more than its bytes.
    public static final int DEFAULT_OUTSTANDING = 16 * 1024;

    private static final int DEFAULT_SLOW_MILLIS = 1000;

    /// ZooKeeper's defaults, except where it has no such limit or a poor one.
    public static TransportSettings defaults() {
        return new TransportSettings(
                new Connections(60, 0, 10_000),
                new Requests(0xfffff, 1000, DEFAULT_OUTSTANDING, 0, 0, Large.NONE),
                Memory.of(Runtime.getRuntime().maxMemory()),
                ConnectionThrottle.Settings.OFF,
                -1,
                DEFAULT_SLOW_MILLIS);
    }

    public TransportSettings with(Connections other) {
        return new TransportSettings(other, requests, memory, connectionThrottle, backlog, slowMillis);
    }

    public TransportSettings with(Requests other) {
        return new TransportSettings(connections, other, memory, connectionThrottle, backlog, slowMillis);
    }

    public TransportSettings with(Memory other) {
        return new TransportSettings(connections, requests, other, connectionThrottle, backlog, slowMillis);
    }

    public TransportSettings with(ConnectionThrottle.Settings other) {
        return new TransportSettings(connections, requests, memory, other, backlog, slowMillis);
    }

    public TransportSettings withMaxFrameBytes(int bytes) {
        return with(new Requests(
                bytes,
                requests.outstandingPerConnection(),
                requests.outstanding(),
                requests.throttle(),
                requests.maxWaitMillis(),
                requests.large()));
    }

    /// Sets the connection limits; 0 means no limit.
    public TransportSettings withConnectionLimits(int perAddress, int total) {
        return with(new Connections(perAddress, total, connections.sessionlessTimeoutMillis()));
    }

    public TransportSettings withOutstandingLimits(int perConnection, int total) {
        return with(new Requests(
                requests.maxFrameBytes(),
                perConnection,
                total,
                requests.throttle(),
                requests.maxWaitMillis(),
                requests.large()));
    }

    /// @param max the maximum unanswered requests in total; 0 means no limit
    public TransportSettings withThrottle(int max, int maxWaitMillis) {
        return with(new Requests(
                requests.maxFrameBytes(),
                requests.outstandingPerConnection(),
                requests.outstanding(),
                max,
                maxWaitMillis,
                requests.large()));
    }

    public TransportSettings with(Large other) {
        return with(new Requests(
                requests.maxFrameBytes(),
                requests.outstandingPerConnection(),
                requests.outstanding(),
                requests.throttle(),
                requests.maxWaitMillis(),
                other));
    }

    public TransportSettings withMaxOutputBytes(long bytes) {
        return with(new Memory(bytes, memory.output(), memory.largeRequests()));
    }

    public TransportSettings withSessionlessTimeoutMillis(int millis) {
        return with(new Connections(connections.perAddress(), connections.total(), millis));
    }
}
