package io.quorate.runtime;

import io.netty.util.concurrent.EventExecutor;

/// Applications such as Kafka and Spark bring Netty 4.1, whose classes have the same names as those of 4.2.
final class NettyVersion {
    private NettyVersion() {}

    /// Looks for a method, as an uber jar has no versions in its manifest.
    static void require() {
        try {
            var unused = EventExecutor.class.getMethod("isSuspended");
        } catch (NoSuchMethodException e) {
            throw new StartFailedException(
                    ExitCode.UNEXPECTED,
                    new IllegalStateException(
                            "Quorate's server needs Netty 4.2, but an older one comes first on the class path: "
                                    + EventExecutor.class.getResource("EventExecutor.class")
                                    + ". Put Netty 4.2 first, or run the server as a process. In tests, take quorate-test, which isolates its libraries.",
                            e));
        }
    }
}
