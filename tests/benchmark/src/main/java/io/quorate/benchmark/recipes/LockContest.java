package io.quorate.benchmark.recipes;

import io.quorate.harness.Eventually;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/// Contenders that acquire one lock, release it at once, and acquire it again. Each is a thread; they may share
/// sessions, and be in several processes, which then count in one mapped file.
///
/// Holders must not overlap, and must follow the order of the queue. An empty critical section is too short to show
/// an overlap, so each contender holds the lock for a while in its last turn, which is not timed.
final class LockContest implements Scenario {
    static final String OVERLAP = "two holders at once";
    static final String OUT_OF_ORDER = "a holder out of order";

    private static final long POLL_MILLIS = 5;
    private static final long LAST_HOLD_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    private static final VarHandle COUNTER =
            MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.nativeOrder());

    // The offsets of the counters of all processes.
    private static final int HOLDERS = 0;
    private static final int NEXT_TICKET = 8;
    private static final int HANDOVERS = 16;
    private static final int SERVED = 24;
    private static final int ENDED = 32;

    private final List<RecipeClient> sessions;
    private final int threadCount;
    private final int processes;
    private final Semaphore gate;
    private final ByteBuffer counters;
    private long rounds;

    /// @param admitted how many threads of this process may call the library at once
    LockContest(List<RecipeClient> sessions, int threadCount, int admitted, int processes, Path file)
            throws IOException {
        this.sessions = sessions;
        this.threadCount = threadCount;
        this.processes = processes;
        gate = new Semaphore(admitted, true);
        try (var shared = new RandomAccessFile(file.toFile(), "rw")) {
            counters = shared.getChannel().map(FileChannel.MapMode.READ_WRITE, 0, ENDED + Long.BYTES);
        }
    }

    /// Returns the value before.
    private long add(int counter, long amount) {
        return (long) COUNTER.getAndAdd(counters, counter, amount);
    }

    /// The time per handover is that of all processes; the other figures are of this one.
    @Override
    public Measurement measure(Duration duration) throws Exception {
        var round = new Round();
        var threads = new ClientThreads(threadCount, number -> round.contend(sessions.get(number % sessions.size())));
        long allServed = ++rounds * processes * threadCount;
        long cpuBefore = Scenario.clientsCpuNanos();
        threads.release();
        // The pauses are short, so that all processes time the same period.
        Long _ = Eventually.yields(
                "each contender has held the lock",
                Eventually.TIMEOUT,
                POLL_MILLIS,
                () -> Optional.of(add(SERVED, 0)).filter(served -> served == allServed || threads.anyEnded()));
        long first = add(HANDOVERS, 0);
        long start = System.nanoTime();
        Thread.sleep(duration);
        Eventually.holds("the lock is handed over", () -> add(HANDOVERS, 0) > first || threads.anyEnded());
        long timed = add(HANDOVERS, 0) - first;
        long nanos = System.nanoTime() - start;
        round.ending = true;
        threads.await();
        if (add(ENDED, 1) + 1 == rounds * processes) {
            // The server may now delete the empty container, and Curator's numbers then begin again.
            COUNTER.setVolatile(counters, NEXT_TICKET, 0L);
        }
        long cpuNanos = Scenario.clientsCpuNanos() - cpuBefore;
        return new Measurement(round.handovers.get(), (double) nanos / timed, cpuNanos, round.errors);
    }

    private final class Round {
        final AtomicLong handovers = new AtomicLong();
        final Map<String, Long> errors = new ConcurrentHashMap<>();
        volatile boolean ending;

        void contend(RecipeClient client) throws Exception {
            RecipeClient.Mutex mutex = client.lock(RecipeClient.LOCK);
            takeTurn(mutex);
            add(SERVED, 1);
            while (!ending) {
                takeTurn(mutex);
            }
        }

        private void takeTurn(RecipeClient.Mutex mutex) throws Exception {
            gate.acquire();
            try {
                mutex.hold(this::hold);
            } finally {
                gate.release();
            }
        }

        private void hold(long ticket) {
            if (add(HOLDERS, 1) > 0) {
                errors.merge(OVERLAP, 1L, Long::sum);
            }
            if (ticket < (long) COUNTER.getAndSet(counters, NEXT_TICKET, ticket + 1)) {
                errors.merge(OUT_OF_ORDER, 1L, Long::sum);
            }
            if (ending) {
                LockSupport.parkNanos(LAST_HOLD_NANOS);
            }
            handovers.incrementAndGet();
            add(HANDOVERS, 1);
            add(HOLDERS, -1);
        }
    }

    @Override
    public void close() {
        ClientThreads.closeAll(sessions);
    }
}
