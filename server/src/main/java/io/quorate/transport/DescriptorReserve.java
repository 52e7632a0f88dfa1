package io.quorate.transport;

import com.sun.management.UnixOperatingSystemMXBean;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.unix.UnixChannel;
import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import org.jspecify.annotations.Nullable;

/// Reserves file descriptors that clients may not use: a server that cannot open its next log file has to stop.
public final class DescriptorReserve {
    /// Enough for logs, snapshots, connections to other servers, monitoring and the JVM's own files.
    private static final long MAX_RESERVED = 128;

    /// With a low limit, only a quarter is reserved, so that clients still get most descriptors.
    private static final int RESERVED_DIVISOR = 4;

    /// A server cannot even start with fewer descriptors, so lower numbers need no check.
    private static final int MIN_DESCRIPTORS = 64;

    /// A lazy holder: the first lookup of the bean loads many classes, and each lookup searches all of the JVM's beans.
    private static final class ThisSystem {
        static final OperatingSystemMXBean BEAN = ManagementFactory.getOperatingSystemMXBean();
    }

    private DescriptorReserve() {}

    /// Returns why `accepted` must be closed; null if there are enough descriptors.
    ///
    /// @param connections the number of clients, including this one
    public static @Nullable String shortage(SocketChannel accepted, int connections) {
        // The OS assigns the lowest free number, so the number shows how many descriptors are in use.
        int number = accepted instanceof UnixChannel unix ? unix.fd().intValue() : connections;
        if (number < MIN_DESCRIPTORS || !(ThisSystem.BEAN instanceof UnixOperatingSystemMXBean system)) {
            return null;
        }
        // Read each time, since the operator may raise the limit.
        long limit = system.getMaxFileDescriptorCount();
        long reserved = Math.min(MAX_RESERVED, limit / RESERVED_DIVISOR);
        return limit <= 0 || number < limit - reserved
                ? null
                : "this process may have " + limit + " open files (ulimit -n), and the last " + reserved
                        + " are kept for the log, snapshots and other servers";
    }
}
