package io.quorate.simulation.history;

/// Records client events in the order of time.
public interface Recorder {
    /// @throws io.quorate.simulation.report.InvariantViolation if the entry violates an invariant
    void record(ClientEvent entry);
}
