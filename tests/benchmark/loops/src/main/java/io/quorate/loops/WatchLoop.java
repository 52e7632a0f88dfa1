package io.quorate.loops;

import io.quorate.model.EventType;
import io.quorate.watch.Watches;
import org.openjdk.jmh.annotations.Benchmark;

/// Finding the watchers of a change.
public class WatchLoop extends Microbenchmark {
    private static final int WATCHERS = 10_000;

    private final Watches watches = new Watches(1);
    private long notified;

    public WatchLoop() {
        for (int watcher = 0; watcher < WATCHERS; watcher++) {
            watches.add(watcher, "/watched", Watches.Kind.PERSISTENT);
        }
    }

    /// One change and ten thousand watchers.
    @Benchmark
    public long tellAll() {
        watches.fire(EventType.DATA_CHANGED, "/watched", (watcher, type, path) -> notified += watcher);
        return notified;
    }

    /// A change without watchers, as for most writes.
    @Benchmark
    public long tellNobody() {
        watches.fire(EventType.DATA_CHANGED, "/not/watched", (watcher, type, path) -> notified += watcher);
        return notified;
    }

    /// Two calls: setting a one-time watch, and firing it.
    @Benchmark
    public long watchOnce() {
        watches.add(1, "/once", Watches.Kind.DATA);
        watches.fire(EventType.DATA_CHANGED, "/once", (watcher, type, path) -> notified += watcher);
        return notified;
    }
}
