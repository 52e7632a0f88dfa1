package io.quorate.acceptance.mixed;

import io.quorate.acceptance.harness.Ensemble;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// A feature of an ensemble, and its test.
///
/// @param name the row in `docs/compatibility.md`
record Feature(String name, Check check) {
    /// The checks mostly wait, so several run concurrently.
    private static final int AT_ONCE = 4;

    /// Throws if the feature does not work. All servers are serving before and after.
    interface Check {
        void on(Ensemble ensemble) throws Exception;
    }

    /// Checks independent features concurrently, and returns the failures by name.
    static Map<String, Throwable> checkConcurrently(List<Feature> features, Ensemble ensemble)
            throws InterruptedException {
        Map<String, Throwable> failures = new LinkedHashMap<>();
        try (var threads = Executors.newFixedThreadPool(AT_ONCE)) {
            Map<String, Future<?>> trials = new LinkedHashMap<>();
            features.forEach(feature -> trials.put(feature.name, threads.submit(() -> {
                feature.check.on(ensemble);
                return feature;
            })));
            for (Map.Entry<String, Future<?>> trial : trials.entrySet()) {
                try {
                    Object _ = trial.getValue().get();
                } catch (ExecutionException e) {
                    failures.put(trial.getKey(), e.getCause() == null ? e : e.getCause());
                }
            }
        }
        return failures;
    }

    /// Checks features one by one, and returns the failures by name.
    static Map<String, Throwable> checkInOrder(List<Feature> features, Ensemble ensemble) {
        Map<String, Throwable> failures = new LinkedHashMap<>();
        for (Feature feature : features) {
            try {
                feature.check.on(ensemble);
            } catch (Exception | AssertionError e) {
                failures.put(feature.name, e);
            }
        }
        return failures;
    }
}
