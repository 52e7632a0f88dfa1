package io.quorate.acceptance.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;

/// Asserts that only one thread at a time is in a critical section.
final class CriticalSection {
    private final AtomicInteger inside = new AtomicInteger();

    void within(Worker.Work work) throws Exception {
        assertThat(inside.incrementAndGet()).as("threads that hold the lock").isEqualTo(1);
        try {
            work.once();
        } finally {
            inside.decrementAndGet();
        }
    }
}
