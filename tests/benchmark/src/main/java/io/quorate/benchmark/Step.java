package io.quorate.benchmark;

import io.quorate.benchmark.workload.Workload;
import java.time.Duration;

/// A workload as a run measures it.
///
/// @param rounds how often each server runs it
/// @param measured how long one measurement sends requests
/// @param warmUp how long requests are sent before the first round, without being measured
record Step(Workload workload, int rounds, Duration measured, Duration warmUp) {}
