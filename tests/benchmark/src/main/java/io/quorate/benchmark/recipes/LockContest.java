package io.quorate.benchmark.recipes;

import io.quorate.harness.Eventually;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/// Contenders that acquire one lock, release it at once, and acquire it again. Each has a session and a thread.
///
/// Holders must not overlap, and must follow the order of the queue. An empty critical section is too short to show
/// an overlap, so each contender holds the lock for a while in its last turn, which is not timed.
final class LockContest implements Scenario {
    static final String OVERLAP = "two holders at once";
    static final String OUT_OF_ORDER = "a holder out of order";

    private static final long LAST_HOLD_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    private final List<RecipeClient> contenders = new ArrayList<>();

    LockContest(RecipeClient.Connector connector, int count) throws Exception {
        for (int number = 0; number < count; number++) {
            contenders.add(connector.connect(number));
        }
    }

    @Override
    public Measurement measure(Duration duration) throws Exception {
        var round = new Round();
        var threads = new ClientThreads(contenders.size(), number -> round.contend(contenders.get(number)));
        long cpuBefore = Scenario.clientsCpuNanos();
        threads.release();
        Eventually.holds(
                "each contender has held the lock",
                () -> round.served.get() == contenders.size() || threads.anyEnded());
        long first = round.handovers.get();
        long start = System.nanoTime();
        Thread.sleep(duration);
        Eventually.holds("the lock is handed over", () -> round.handovers.get() > first || threads.anyEnded());
        long timed = round.handovers.get() - first;
        long nanos = System.nanoTime() - start;
        round.ending = true;
        threads.await();
        long cpuNanos = Scenario.clientsCpuNanos() - cpuBefore;
        return new Measurement(round.handovers.get(), (double) nanos / timed, cpuNanos, round.errors);
    }

    private static final class Round {
        final AtomicLong handovers = new AtomicLong();
        final AtomicInteger served = new AtomicInteger();
        final Map<String, Long> errors = new ConcurrentHashMap<>();
        volatile boolean ending;

        private final AtomicInteger holders = new AtomicInteger();
        private final AtomicLong lastTicket = new AtomicLong(-1);

        void contend(RecipeClient client) throws Exception {
            client.withLock(this::hold);
            served.incrementAndGet();
            while (!ending) {
                client.withLock(this::hold);
            }
        }

        private void hold(long ticket) {
            if (holders.incrementAndGet() > 1) {
                errors.merge(OVERLAP, 1L, Long::sum);
            }
            long previous = lastTicket.getAndSet(ticket);
            if (previous >= ticket) {
                errors.merge(OUT_OF_ORDER, 1L, Long::sum);
            }
            if (ending) {
                LockSupport.parkNanos(LAST_HOLD_NANOS);
            }
            handovers.incrementAndGet();
            holders.decrementAndGet();
        }
    }

    @Override
    public void close() {
        ClientThreads.closeAll(contenders);
    }
}
