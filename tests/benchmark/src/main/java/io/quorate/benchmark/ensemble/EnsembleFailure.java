package io.quorate.benchmark.ensemble;

/// An ensemble did not start, or one of its servers has exited.
public final class EnsembleFailure extends Exception {
    private static final long serialVersionUID = 1L;

    EnsembleFailure(String message) {
        super(message);
    }
}
