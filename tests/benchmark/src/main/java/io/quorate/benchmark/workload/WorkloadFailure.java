package io.quorate.benchmark.workload;

/// A failure that makes a measurement invalid, such as an error during its set-up.
public final class WorkloadFailure extends Exception {
    private static final long serialVersionUID = 1L;

    WorkloadFailure(String message) {
        super(message);
    }
}
