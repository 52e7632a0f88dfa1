package io.quorate.simulation.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/// The assertion that all tests of checkers use.
public final class Violations {
    private Violations() {}

    public static void assertViolates(Guarantee invariant, ThrowingCallable breach) {
        assertThatExceptionOfType(InvariantViolation.class)
                .isThrownBy(breach)
                .satisfies(violation -> assertThat(violation.invariant())
                        .as(violation.getMessage())
                        .isEqualTo(invariant));
    }
}
