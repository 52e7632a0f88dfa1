package io.quorate.transport.clients;

import io.quorate.transport.DirectMemory;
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
    public record Large(int thresholdBytes, long maxBytes) {}

    /// The memory that clients may use on this server, in bytes.
    ///
    /// @param output the limit of the {@link OutputMemory}
    /// @param largeRequests the maximum size of large requests arriving or in flight; above it, further ones wait.
    ///     Medium requests may take as much again
    public record Memory(long output, long largeRequests) {
        /// Until a write is committed, each server holds it twice, and the collector may waste as much again. The
        /// writes of all servers add up.
        private static final int REQUEST_SHARE = 32;

        public static Memory forThisHeap() {
            long heapBytes = Runtime.getRuntime().maxMemory();
            return new Memory(DirectMemory.limitBytes() / 4, heapBytes / REQUEST_SHARE);
        }
    }

    /// The default for `globalOutstandingLimit`. ZooKeeper's 1000 is too low for a thousand clients with four
    /// requests in flight each, and here a request costs little more than its bytes.
    public static final int DEFAULT_OUTSTANDING = 16 * 1024;

    public static final int OUTSTANDING_PER_CONNECTION = 1000;
}
