package io.quorate.acceptance.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.Application;
import io.quorate.acceptance.Stalls;
import io.quorate.acceptance.Worker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/// Clients that compete for one lock, each on its own thread.
abstract class LockUsers implements Application {
    private final List<Worker> workers = new ArrayList<>();
    private final Stalls stalls = new Stalls();
    private final AtomicInteger holders = new AtomicInteger();

    /// Starts a thread that repeats `turn`.
    final void compete(Worker.Work turn) {
        workers.add(new Worker(name(), stalls, turn));
    }

    /// Asserts that only one thread at a time is in the critical section.
    final void whileHolding(Worker.Work work) throws Exception {
        assertThat(holders.incrementAndGet()).as("threads that hold the lock").isEqualTo(1);
        try {
            work.once();
        } finally {
            holders.decrementAndGet();
        }
    }

    @Override
    public int done() {
        return workers.stream().mapToInt(Worker::done).sum();
    }

    @Override
    public Duration takeLongestStall() {
        return stalls.takeLongest();
    }

    @Override
    public void throwIfFailed() {
        workers.forEach(Worker::throwIfFailed);
    }

    @Override
    public void pause() throws InterruptedException {
        for (Worker worker : workers) {
            worker.pause();
        }
    }

    @Override
    public void close() {
        workers.forEach(Worker::close);
    }
}
