package io.quorate.benchmark.workload;

/// Quorate's goal for a quantity.
///
/// @param value a ratio to the result of `of` in the same run, or an absolute value
public record Goal(Of of, double value) {
    /// The server that Quorate is compared with.
    public enum Of {
        APACHE,
        FLOOR,
        NOBODY
    }

    static Goal ofApache(double ratio) {
        return new Goal(Of.APACHE, ratio);
    }

    static Goal ofFloor(double ratio) {
        return new Goal(Of.FLOOR, ratio);
    }

    static Goal figure(double value) {
        return new Goal(Of.NOBODY, value);
    }
}
