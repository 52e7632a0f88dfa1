package io.quorate.transport.accounts;

import io.quorate.replica.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/// The events that the replica takes together: those of peers and storage, and then runs of events of one client each.
public final class Batch {
    /// The events from the index `from` up to the next run.
    private record Run(ClientAccount account, int from) {}

    private final List<Event> events;
    private final List<Run> runs = new ArrayList<>(1);
    private int run = -1;

    /// @param events the first events; the list is kept
    public Batch(List<Event> events) {
        this.events = events;
    }

    void add(ClientAccount account, Queue<Event.FromClient> source, int count) {
        if (runs.isEmpty() || !runs.getLast().account.equals(account)) {
            runs.add(new Run(account, events.size()));
        }
        for (int i = 0; i < count; i++) {
            events.add(source.remove());
        }
    }

    public List<Event> events() {
        return events;
    }

    /// The end of the run that contains `index`, which must not decrease from call to call.
    public int seek(int index) {
        while (run + 1 < runs.size() && runs.get(run + 1).from <= index) {
            run++;
        }
        return run + 1 < runs.size() ? runs.get(run + 1).from : events.size();
    }

    /// The client of the run that {@link #seek} has found; null for peers and storage.
    public @Nullable ClientAccount account() {
        return run < 0 ? null : runs.get(run).account;
    }
}
