package io.quorate.benchmark.ensemble;

/// A signal to one server of an ensemble.
public enum Fault {
    STOPPED("is stopped (TERM)"),
    KILLED("is killed"),
    FROZEN("is frozen (STOP)");

    /// Completes "the leader ...".
    public final String event;

    Fault(String event) {
        this.event = event;
    }
}
