package io.quorate.benchmark;

import io.quorate.benchmark.workload.Outcome;

/// One measurement of one server.
///
/// @param round starts at 1
record Sample(String candidate, String workload, int round, Outcome outcome) {}
