package io.quorate.benchmark.recipes;

import java.lang.management.ManagementFactory;
import java.time.Duration;

/// Clients that stay connected, and can be measured many times.
interface Scenario extends AutoCloseable {
    /// @param duration the length of the measurement, unless the scenario has its own
    /// @return the result, which is sent as JSON
    Record measure(Duration duration) throws Exception;

    @Override
    default void close() {}

    /// The CPU time of this process so far, without that of the calling thread, which only waits and verifies.
    static long clientsCpuNanos() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos()
                - ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }
}
