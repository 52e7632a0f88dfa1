package io.quorate.benchmark;

import io.quorate.benchmark.workload.Workload;

/// A workload as a run measures it.
///
/// @param name for `--only` and result files
/// @param rounds how often each server runs it
/// @param seconds how long one measurement sends requests
/// @param warmUpSeconds how long requests are sent before the first round, without being measured
record Step(String name, int rounds, int seconds, int warmUpSeconds, Workload workload) {
    static final int DEFAULT_ROUNDS = 5;
    static final int DEFAULT_SECONDS = 2;
    static final int DEFAULT_WARM_UP_SECONDS = 8;

    Step(String name, Workload workload) {
        this(name, DEFAULT_ROUNDS, DEFAULT_SECONDS, DEFAULT_WARM_UP_SECONDS, workload);
    }
}
