package io.quorate.simulation.report;

/// An invariant does not hold.
public final class InvariantViolation extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Guarantee invariant;

    InvariantViolation(Guarantee invariant, String what) {
        super(invariant + ": " + what);
        this.invariant = invariant;
    }

    public Guarantee invariant() {
        return invariant;
    }
}
