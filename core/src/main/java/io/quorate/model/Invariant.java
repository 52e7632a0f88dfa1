package io.quorate.model;

import org.jspecify.annotations.Nullable;

/// Checks invariants. The protocol tolerates a crashed server, but not one with corrupt state, so the code that
/// runs the core must stop the server on {@link ViolationException} and never continue.
public final class Invariant {
    private Invariant() {}

    /// Thrown when an invariant does not hold. The process must end.
    public static final class ViolationException extends RuntimeException {
        private ViolationException(String message) {
            super(message);
        }
    }

    /// @param message describes the invariant, with `%s` for each of `values`
    public static void check(boolean condition, String message, Object... values) {
        if (!condition) {
            throw new ViolationException(String.format(message, values));
        }
    }

    /// Returns `value`, and throws {@link ViolationException} if it is null.
    public static <T> T requireNonNull(@Nullable T value, String message, Object... values) {
        if (value == null) {
            throw new ViolationException(String.format(message, values));
        }
        return value;
    }

    /// Creates the exception to throw in an unreachable branch.
    public static ViolationException violation(String message, Object... values) {
        return new ViolationException(String.format(message, values));
    }
}
