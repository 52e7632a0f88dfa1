package io.quorate.benchmark.workload;

/// Something around a measurement went wrong that leaves it without meaning.
public final class WorkloadFailure extends Exception {
    private static final long serialVersionUID = 1L;

    WorkloadFailure(String message) {
        super(message);
    }
}
