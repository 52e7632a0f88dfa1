package io.quorate.benchmark.workload;

/// What Quorate is to reach of a quantity.
///
/// @param value a ratio to what `of` reaches in the same run, or, if that is nobody, the figure itself
public record Goal(Of of, double value) {
    /// Whom Quorate is compared with for it.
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
