package io.quorate.acceptance.mixed;

import io.quorate.acceptance.harness.Ensemble;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Something that ensembles do, and how to see that this one does it.
///
/// @param name as the page calls it
record Feature(String name, Check check) {
    /// What is mostly waiting is tried at the same time.
    private static final int AT_ONCE = 4;

    /// Fails if it is not done as it should. All servers run and serve before and after.
    interface Check {
        void on(Ensemble ensemble) throws Exception;
    }

    /// Tries some that do not disturb one another; returns what failed.
    static Map<String, Throwable> tryTogether(List<Feature> features, Ensemble ensemble) throws InterruptedException {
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

    /// Tries one after the other.
    static Map<String, Throwable> tryInOrder(List<Feature> features, Ensemble ensemble) {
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
