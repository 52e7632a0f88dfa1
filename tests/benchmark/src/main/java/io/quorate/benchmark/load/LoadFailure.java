package io.quorate.benchmark.load;

import java.io.IOException;

/// A server has timed out, closed a connection or sent a reply that makes the measurement invalid.
public final class LoadFailure extends IOException {

    public LoadFailure(String message) {
        super(message);
    }
}
