package io.quorate.acceptance.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/// Checks exclusion and rising tokens whenever a contender gets a lock. Thread-safe.
final class Holders {
    /// @param isDisturbed whether a fault has hit its process since it began to wait; it may then have lost the lock
    record Hold(String name, boolean isShared, long token, BooleanSupplier isDisturbed) {}

    private final List<Hold> current = new ArrayList<>();
    private final Map<String, Integer> counts = new TreeMap<>();
    private long lastToken;
    private long lastExclusiveToken;

    synchronized void enter(Hold hold) {
        List<Hold> rivals = current.stream()
                .filter(other -> !(other.isShared() && hold.isShared())
                        && !other.isDisturbed().getAsBoolean())
                .toList();
        if (!hold.isDisturbed().getAsBoolean()) {
            assertThat(rivals).as("the holders beside %s", hold).isEmpty();
            assertThat(hold.token()).as("%s", hold).isGreaterThan(hold.isShared() ? lastExclusiveToken : lastToken);
            lastToken = Math.max(lastToken, hold.token());
            lastExclusiveToken = hold.isShared() ? lastExclusiveToken : hold.token();
            count(hold.name() + " holds");
        }
        current.add(hold);
    }

    synchronized Hold downgrade(Hold hold) {
        Hold shared = new Hold(hold.name(), true, hold.token(), hold.isDisturbed());
        current.set(current.indexOf(hold), shared);
        count(hold.name() + " downgrades");
        return shared;
    }

    synchronized void leave(Hold hold) {
        current.remove(hold);
    }

    synchronized void count(String event) {
        counts.merge(event, 1, Integer::sum);
    }

    synchronized boolean hasSeen(List<String> events, int times) {
        return events.stream().allMatch(event -> counts.getOrDefault(event, 0) >= times);
    }

    @Override
    public synchronized String toString() {
        return counts.toString();
    }
}
