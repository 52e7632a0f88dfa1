package io.quorate.acceptance.load;

import org.jspecify.annotations.Nullable;

/// Checks the events of a persistent watch for znodes that are created in the order of their numbers. On one connection
/// there is exactly one event for each. Between two connections, events may be missed or repeated. Thread-safe.
final class EventOrder {
    private static final int UNKNOWN = -1;

    private int last = UNKNOWN;
    private @Nullable String violation;

    synchronized void onConnectionChanged() {
        last = UNKNOWN;
    }

    synchronized void onCreated(int number) {
        if (last != UNKNOWN && number != last + 1 && violation == null) {
            violation = "a persistent watch has reported entry %d after entry %d".formatted(number, last);
        }
        last = number;
    }

    /// Whether no event up to that for `number` is still to come.
    synchronized boolean hasReached(int number) {
        return last == UNKNOWN || last >= number;
    }

    synchronized void throwIfViolated() {
        if (violation != null) {
            throw new AssertionError(violation);
        }
    }
}
