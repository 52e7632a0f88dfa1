package io.quorate.benchmark.load;

import java.io.IOException;

/// A server has timed out, closed a connection or sent a reply that makes the measurement invalid.
public final class LoadFailure extends IOException {
    private static final long serialVersionUID = 1L;

    public LoadFailure(String message) {
        super(message);
    }
}
