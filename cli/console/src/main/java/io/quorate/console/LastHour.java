package io.quorate.console;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// The samples of the last hour. Thread-safe.
final class LastHour {
    static final long SPAN_MILLIS = TimeUnit.HOURS.toMillis(1);

    /// More than the sampler takes in an hour.
    static final int MAX_SAMPLES = 800;

    private final Deque<Sample> samples = new ArrayDeque<>();

    synchronized void add(Sample sample) {
        samples.addLast(sample);
        while (samples.size() > MAX_SAMPLES
                || samples.getFirst().uptimeMillis() < sample.uptimeMillis() - SPAN_MILLIS) {
            samples.removeFirst();
        }
    }

    /// The samples that were taken after this uptime, oldest first.
    synchronized List<Sample> after(long uptimeMillis) {
        return samples.stream()
                .filter(sample -> sample.uptimeMillis() > uptimeMillis)
                .toList();
    }
}
