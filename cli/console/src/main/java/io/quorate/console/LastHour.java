package io.quorate.console;

import io.quorate.admin.Fields;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The samples of the last hour, which all have the same fields. Thread-safe.
final class LastHour {
    static final long SPAN_MILLIS = TimeUnit.HOURS.toMillis(1);

    /// More than the sampler takes in an hour.
    static final int MAX_SAMPLES = 800;

    /// Without the names of the fields: a map for each sample would take several times the memory.
    private record Sample(long uptimeMillis, List<@Nullable Object> values) {}

    private final Deque<Sample> samples = new ArrayDeque<>();
    private List<String> names = List.of();

    /// @param uptimeMillis when it was taken; unlike the time of day, this never goes back
    synchronized void add(long uptimeMillis, Fields sample) {
        names = List.copyOf(sample.values().keySet());
        samples.addLast(new Sample(uptimeMillis, new ArrayList<>(sample.values().values())));
        while (samples.size() > MAX_SAMPLES || samples.getFirst().uptimeMillis() < uptimeMillis - SPAN_MILLIS) {
            samples.removeFirst();
        }
    }

    /// The samples that were taken after this uptime, oldest first.
    synchronized List<Fields> after(long uptimeMillis) {
        return samples.stream()
                .filter(sample -> sample.uptimeMillis() > uptimeMillis)
                .map(this::fields)
                .toList();
    }

    private Fields fields(Sample sample) {
        Fields fields = new Fields();
        for (int i = 0; i < names.size(); i++) {
            fields.with(names.get(i), sample.values().get(i));
        }
        return fields;
    }
}
