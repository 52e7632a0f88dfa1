package io.quorate.benchmark.workload;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;

/// The result of one measurement.
///
/// @param errors the number of replies with each error; any error makes the figures invalid
public record Outcome(Map<Quantity, Double> figures, Map<String, Long> errors) {
    public Outcome {
        figures = Collections.unmodifiableMap(new EnumMap<>(figures));
        errors = Map.copyOf(errors);
    }

    /// NaN if the quantity was not measured.
    public double figure(Quantity quantity) {
        return figures.getOrDefault(quantity, Double.NaN);
    }
}
