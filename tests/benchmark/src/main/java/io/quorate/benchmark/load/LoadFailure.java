package io.quorate.benchmark.load;

/// A server has timed out, closed a connection or replied out of order, so the measurement cannot continue.
public final class LoadFailure extends Exception {
    private static final long serialVersionUID = 1L;

    public LoadFailure(String message) {
        super(message);
    }
}
