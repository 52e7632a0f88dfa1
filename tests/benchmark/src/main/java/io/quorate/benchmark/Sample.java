package io.quorate.benchmark;

import io.quorate.benchmark.workload.Outcome;
import io.quorate.benchmark.workload.Workload;

/// One measurement of one candidate.
///
/// @param round from 1
record Sample(String candidate, Workload workload, int round, Outcome outcome) {}
