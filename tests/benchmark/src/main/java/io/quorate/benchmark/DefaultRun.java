package io.quorate.benchmark;

import io.quorate.benchmark.workload.Workloads;
import java.time.Duration;
import java.util.List;

/// The steps of `quorate bench` without options: the figures of `performance.md`, within 35 minutes on two processors.
///
/// Steps that share servers are adjacent. New servers are warmed up four times as long as a step says. A step has a
/// short warm-up only if those before have run the same requests, or if it does not depend on the speed of the code.
/// Writes at full speed are measured for two seconds, as they vary with snapshots.
final class DefaultRun {
    private DefaultRun() {}

    static List<Step> steps() {
        return List.of(
                // Three JVMs compile slowly on two processors, so the mixed load warms up reads and writes together.
                step("ensemble-mixed-90-10-30x10-spread", 3, 2, 16),
                step("ensemble-get-30x10-spread", 3, 1, 5),
                step("ensemble-set-30x10-spread", 5, 2, 15),
                step("ensemble-create-30x10-spread", 5, 2, 10),
                step("ensemble-set-30x20-paced", 3, 2, 2),
                // A single client takes other paths through the code, and needs seconds to make them hot.
                step("ensemble-set-1", 3, 1, 10),
                // Large values come last, as they leave the most data behind.
                step("ensemble-set-10k-10x10-spread", 3, 2, 3),
                // One server.
                step("set-30x10", 5, 2, 8),
                step("set-1", 5, 2, 8),
                step("get-30x10", 5, 1, 6),
                step("get-1", 3, 1, 2),
                step("set-10k-10x10", 3, 2, 3),
                // Only Quorate, with the threads of a larger machine.
                step("cores-set-30x10", 3, 2, 3),
                step("cores-get-30x10", 3, 2, 6),
                step("cores-ensemble-set-30x10-spread", 3, 2, 8),
                // New servers for each measurement. No later step may inherit the ensemble with its 10,000 sessions.
                step("start", 3, 1, 1),
                step("start-cached", 3, 1, 1),
                step("ensemble-memory-sessions", 3, 1, 1),
                step("memory-empty", 3, 1, 1),
                step("memory-burst", 3, 1, 1),
                step("memory-filled-1000000", 3, 1, 1),
                // Three servers.
                step("failover-stopped", 3, 1, 4),
                step("failover-killed", 3, 1, 4),
                step("failover-frozen", 3, 1, 4),
                // New servers and clients for each step.
                step("recipe-lock", 3, 2, 6),
                step("recipe-registry-small", 3, 2, 3),
                // One server with a million znodes. After the restarts it needs a whole warm-up.
                step("restart", 3, 1, 1),
                step("set-30x10-of-1000000", 3, 2, 16),
                step("snapshots-latency", 3, 2, 2),
                step("get-30x10-of-1000000", 3, 1, 4),
                // Five servers, which mostly wait for the network.
                step("far-80-set-1", 3, 1, 1),
                step("far-80-set-1-follower", 3, 1, 1));
    }

    private static Step step(String workload, int rounds, int seconds, int warmUpSeconds) {
        return new Step(
                Workloads.named(workload), rounds, Duration.ofSeconds(seconds), Duration.ofSeconds(warmUpSeconds));
    }
}
