package io.quorate.benchmark;

import io.quorate.benchmark.workload.Workloads;
import java.time.Duration;
import java.util.List;

/// The steps of `quorate bench` without options: the figures of `performance.md`, within 35 minutes on two processors.
///
/// The most important steps come first, and those that share servers are adjacent. New servers are warmed up four
/// times as long as a step says. A step has a short warm-up only if the one before has run the same requests, or if it
/// does not depend on the speed of the code.
final class DefaultRun {
    static final Duration MEASURED = Duration.ofSeconds(2);

    private DefaultRun() {}

    static List<Step> steps() {
        return List.of(
                // Three servers. Large values come last, as they leave the most data behind.
                step("ensemble-set-30x10-spread", 5, 10),
                step("ensemble-create-30x10-spread", 5, 6),
                step("ensemble-get-30x10-spread", 3, 6),
                step("ensemble-mixed-90-10-30x10-spread", 3, 3),
                step("ensemble-set-1", 3, 3),
                step("ensemble-set-10k-10x10-spread", 3, 3),
                step("ensemble-set-30x20-paced", 3, 2),
                // One server.
                step("set-30x10", 5, 6),
                step("set-1", 3, 2),
                step("get-30x10", 5, 6),
                step("get-1", 3, 2),
                step("set-10k-10x10", 3, 3),
                // Only Quorate, with the threads of a larger machine.
                step("cores-set-30x10", 3, 3),
                step("cores-get-30x10", 3, 6),
                step("cores-ensemble-set-30x10-spread", 3, 8),
                // New servers for each measurement.
                step("start", 3, 1),
                step("memory-empty", 3, 1),
                step("memory-busy", 3, 1),
                step("memory-filled-1000000", 3, 1),
                step("ensemble-memory-sessions", 3, 1),
                // Three servers, and etcd.
                step("failover-stopped", 3, 4),
                step("failover-killed", 3, 4),
                step("failover-frozen", 3, 4),
                // New servers and clients for each step.
                step("recipe-lock", 3, 5),
                step("recipe-registry", 3, 5),
                // One server with a million znodes. After the restarts it needs a whole warm-up.
                step("restart", 3, 1),
                step("set-30x10-of-1000000", 3, 16),
                step("snapshots-latency", 3, 2),
                step("get-30x10-of-1000000", 3, 6),
                // Five servers, which mostly wait for the network.
                step("far-80-set-1", 3, 1),
                step("far-80-set-1-follower", 3, 1));
    }

    private static Step step(String workload, int rounds, int warmUpSeconds) {
        return new Step(Workloads.named(workload), rounds, MEASURED, Duration.ofSeconds(warmUpSeconds));
    }
}
