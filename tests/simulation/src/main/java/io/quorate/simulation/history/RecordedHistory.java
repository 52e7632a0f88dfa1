package io.quorate.simulation.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Stores client events for an offline check. Thread-safe.
public final class RecordedHistory implements Recorder {
    private final List<ClientEvent> entries = new ArrayList<>();

    @Override
    public synchronized void record(ClientEvent entry) {
        entries.add(entry);
    }

    /// All entries so far, sorted by time. Entries with the same time keep their recording order.
    public synchronized List<ClientEvent> entries() {
        List<ClientEvent> sorted = new ArrayList<>(entries);
        sorted.sort(Comparator.comparingLong(ClientEvent::atNanos));
        return sorted;
    }

    public void playTo(Recorder recorder) {
        entries().forEach(recorder::record);
    }
}
