/// The workloads: kinds of traffic, and events such as start, restart and failover.
///
/// Most are {@link SteadyLoad}, and differ in their {@link Traffic} and their
/// {@link ClientLayout}. A workload gets its servers from a {@link Deployment} and returns an {@link Outcome}. It
/// knows nothing about rounds or other implementations, and it leaves the tree unchanged.
///
/// A figure is comparable only with the other figures of the same round.
@NullMarked
package io.quorate.benchmark.workload;

import org.jspecify.annotations.NullMarked;
