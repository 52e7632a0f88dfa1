package io.quorate.simulation.report;

/// An invariant does not hold.
public final class InvariantViolation extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String invariant;

    /// @param invariant the name of the invariant, such as `I-DURABLE`
    /// @param what a format string that describes the violation
    public InvariantViolation(String invariant, String what, Object... values) {
        super(invariant + ": " + what.formatted(values));
        this.invariant = invariant;
    }

    public String invariant() {
        return invariant;
    }
}
