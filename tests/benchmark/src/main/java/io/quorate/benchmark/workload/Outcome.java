package io.quorate.benchmark.workload;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;

/// What one measurement found.
///
/// @param errors how often which error was the answer; if there are any, the figures mean nothing
public record Outcome(Map<Quantity, Double> figures, Map<String, Long> errors) {
    public Outcome {
        figures = Collections.unmodifiableMap(new EnumMap<>(figures));
        errors = Map.copyOf(errors);
    }

    /// Not a number if it was not measured.
    public double figure(Quantity quantity) {
        return figures.getOrDefault(quantity, Double.NaN);
    }
}
