package io.quorate.loops;

import io.quorate.watch.Watches;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/// Finding the watchers of a change.
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
public class WatchLoop {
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
        watches.fireDataChanged("/watched", (watcher, type, path) -> notified += watcher);
        return notified;
    }

    /// A change without watchers, as for most writes.
    @Benchmark
    public long tellNobody() {
        watches.fireDataChanged("/not/watched", (watcher, type, path) -> notified += watcher);
        return notified;
    }

    /// Two calls: setting a one-time watch, and firing it.
    @Benchmark
    public long watchOnce() {
        watches.add(1, "/once", Watches.Kind.DATA);
        watches.fireDataChanged("/once", (watcher, type, path) -> notified += watcher);
        return notified;
    }
}
