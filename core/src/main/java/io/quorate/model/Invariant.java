package io.quorate.model;

import org.jspecify.annotations.Nullable;

/// Checks invariants. The protocol tolerates a crashed server, but not one with corrupt state, so the code that
/// runs the core must stop the server on {@link Broken} and never continue.
public final class Invariant {
    private Invariant() {}

    /// Thrown when an invariant does not hold. The process must end.
    public static final class Broken extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private Broken(String message) {
            super(message);
        }
    }

    /// @param message describes the invariant, with `%s` for each of `values`
    public static void check(boolean holds, String message, Object... values) {
        if (!holds) {
            throw new Broken(message.formatted(values));
        }
    }

    /// Returns `value`, and throws {@link Broken} if it is null.
    public static <T> T present(@Nullable T value, String message, Object... values) {
        if (value == null) {
            throw new Broken(message.formatted(values));
        }
        return value;
    }

    /// Creates the exception to throw in an unreachable branch.
    public static Broken broken(String message, Object... values) {
        return new Broken(message.formatted(values));
    }
}
