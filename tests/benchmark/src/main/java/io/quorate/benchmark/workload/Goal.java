package io.quorate.benchmark.workload;

/// Quorate's goal for a quantity.
///
/// @param value a ratio to the result of `baseline` in the same run, or an absolute value
public record Goal(Baseline baseline, double value) {
    /// The server that Quorate is compared with.
    public enum Baseline {
        APACHE,
        FLOOR,
        ABSOLUTE
    }

    static Goal ofApache(double ratio) {
        return new Goal(Baseline.APACHE, ratio);
    }

    static Goal ofFloor(double ratio) {
        return new Goal(Baseline.FLOOR, ratio);
    }

    static Goal absolute(double value) {
        return new Goal(Baseline.ABSOLUTE, value);
    }
}
