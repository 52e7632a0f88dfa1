package io.quorate.benchmark.ensemble;

import java.io.IOException;

/// An ensemble did not start, or one of its servers has exited.
public final class EnsembleFailure extends IOException {
    private static final long serialVersionUID = 1L;

    EnsembleFailure(String message) {
        super(message);
    }
}
