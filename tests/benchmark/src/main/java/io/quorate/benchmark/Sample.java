package io.quorate.benchmark;

import io.quorate.benchmark.workload.Outcome;
import io.quorate.benchmark.workload.Workload;

/// One measurement of one server.
///
/// @param round starts at 1
record Sample(String candidate, Workload workload, int round, Outcome outcome) {}
