/// Runs the same workloads on Quorate and on other servers, and compares the results.
///
/// {@link BenchmarkMain} parses the options, {@link Steps} lists the workloads, {@link Run}
/// measures the servers in turns, {@link Summary} aggregates the {@link Sample}s, and {@link Page} and
/// {@link ResultFile} write them. The package `workload` defines the workloads, `load` is the load generator,
/// `recipes` uses real client libraries, `ensemble` runs the servers, and `floor` is a minimal server. A run takes
/// bounded time, leaves only its results behind, and exits with an error if any reply was wrong.
///
/// The load generator shares the CPUs with the servers, so throughput describes the whole machine. CPU time per
/// operation is the more stable figure.
@NullMarked
package io.quorate.benchmark;

import org.jspecify.annotations.NullMarked;
