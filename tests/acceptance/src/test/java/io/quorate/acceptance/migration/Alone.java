package io.quorate.acceptance.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;

/// A place for one at a time. Who comes in has a lock that says that nobody else is there.
final class Alone {
    private final AtomicInteger inside = new AtomicInteger();

    void within(Shift.Work work) throws Exception {
        assertThat(inside.incrementAndGet()).as("who has the lock is alone").isEqualTo(1);
        try {
            work.once();
        } finally {
            inside.decrementAndGet();
        }
    }
}
