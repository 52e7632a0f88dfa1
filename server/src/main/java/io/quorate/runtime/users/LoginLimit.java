package io.quorate.runtime.users;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// Limits the guesses at one user's password from one address. A guess that has been made from there before is free, so
/// a client with an outdated password locks out no neighbour, and neither does a guesser. Thread-safe.
final class LoginLimit {
    private static final int BURST = 10;
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int MAX_ENTRIES = 20_000;

    private record Key(String address, String name) {}

    private final LongSupplier nanos;
    private final LinkedHashMap<Key, Long> usedUntilNanos = new LinkedHashMap<>();
    private final LinkedHashMap<Key, Boolean> made = new LinkedHashMap<>();

    LoginLimit(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /// Counts the guess before its check, as many may be in flight.
    ///
    /// @param guess equal for equal passwords
    synchronized boolean admits(String address, String user, String guess) {
        var key = new Key(address, guess);
        var source = new Key(address, user);
        long usedNanos = usedNanos(source) + INTERVAL_NANOS;
        if (!made.containsKey(key) && usedNanos <= BURST * INTERVAL_NANOS) {
            remember(usedUntilNanos, source, nanos.getAsLong() + usedNanos);
            remember(made, key, true);
        }
        return made.containsKey(key);
    }

    private long usedNanos(Key key) {
        long now = nanos.getAsLong();
        return Math.max(0, usedUntilNanos.getOrDefault(key, now) - now);
    }

    private static <V> void remember(SequencedMap<Key, V> map, Key key, V value) {
        map.putLast(key, value);
        if (map.size() > MAX_ENTRIES) {
            map.pollFirstEntry();
        }
    }
}
