package io.quorate.acceptance.baddays;

import static java.util.Comparator.comparingLong;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// What the clients of one ensemble have seen, and the figures that follow from it. Thread-safe.
final class Journal {
    enum Kind {
        ACQUIRED,
        CONNECTED,
        SUSPENDED,
        /// Unlike `SUSPENDED`, this leaves a coordinator its leases.
        DISCONNECTED,
        LOST,
        LEASE_LOST,
        DIED,
        /// A write is due. It is repeated after each failure, until it has succeeded.
        WRITING,
        FAILED,
        WRITTEN,
        /// A new epoch has begun at some time before.
        ELECTED,
        /// The client has a session of 30 s.
        LONG_SESSION,
        /// A fault begins for which {@link Incident#isBrief} holds.
        BRIEF_FAULT,
        /// Any other fault begins.
        FAULT,
        /// A line for the reader of the timeline.
        NOTE
    }

    /// @param nanos of the machine's monotonic clock, which Java and Python share
    /// @param detail for `ACQUIRED` and `LEASE_LOST`, the lock
    record Entry(long nanos, String client, Kind kind, String detail) {}

    private final List<Entry> entries = new ArrayList<>();

    void add(String client, Kind kind, String detail) {
        add(new Entry(System.nanoTime(), client, kind, detail));
    }

    synchronized void add(Entry entry) {
        entries.add(entry);
    }

    /// In the order of time, and without what a client reports after its death.
    synchronized List<Entry> until(long endNanos) {
        var dead = new HashSet<String>();
        var result = new ArrayList<Entry>();
        entries.sort(comparingLong(Entry::nanos));
        for (Entry entry : entries) {
            if (entry.nanos() <= endNanos && !dead.contains(entry.client())) {
                result.add(entry);
            }
            if (entry.kind() == Kind.DIED) {
                dead.add(entry.client());
            }
        }
        return result;
    }

    Result result(long startNanos, long endNanos) {
        var replay = new Replay(startNanos);
        until(endNanos).forEach(replay::apply);
        return replay.end(endNanos);
    }

    /// A copy with the entries of these clients.
    Journal of(Set<String> clients) {
        return filter(clients::contains);
    }

    /// A copy with the entries of all other clients, and those of no client.
    Journal without(Set<String> clients) {
        return filter(client -> !clients.contains(client));
    }

    private synchronized Journal filter(Predicate<String> clients) {
        var part = new Journal();
        entries.stream().filter(entry -> clients.test(entry.client())).forEach(part::add);
        return part;
    }

    /// How many clients have lost their connection at least once.
    int disconnectedClients(long startNanos, long endNanos) {
        return (int) until(endNanos).stream()
                .filter(entry -> entry.nanos() >= startNanos)
                .filter(entry -> entry.kind() == Kind.SUSPENDED || entry.kind() == Kind.LOST)
                .map(Entry::client)
                .distinct()
                .count();
    }

    /// The clients that have begun and completed a write since this time.
    Set<String> servedSince(long nanos) {
        var begun = new HashSet<String>();
        var served = new HashSet<String>();
        for (Entry entry : until(Long.MAX_VALUE)) {
            if (entry.kind() == Kind.WRITING && entry.nanos() >= nanos) {
                begun.add(entry.client());
            } else if (entry.kind() == Kind.WRITTEN && begun.contains(entry.client())) {
                served.add(entry.client());
            }
        }
        return served;
    }

    /// All but the writes that succeed, with seconds since the start.
    List<String> timeline(long startNanos, long endNanos) {
        return until(endNanos).stream()
                .filter(entry -> entry.kind() != Kind.WRITING && entry.kind() != Kind.WRITTEN)
                .map(entry -> String.format(
                        Locale.ROOT,
                        "%7.2f %s %s %s",
                        (entry.nanos() - startNanos) / 1e9,
                        entry.client(),
                        entry.kind(),
                        entry.detail()))
                .toList();
    }

    /// A client owns a lock from acquiring it until it is told `SUSPENDED` or `LOST`, and again
    /// when it has resumed the same session. A coordinator owns a lock until it is told that its
    /// lease or its session is lost.
    private static final class Replay {
        private final long startNanos;
        private final Map<String, Set<String>> holdersByLock = new HashMap<>();
        private final Set<String> disconnected = new HashSet<>();
        private final Set<String> suspended = new HashSet<>();
        private final Map<String, Long> sharedNanosByLock = new HashMap<>();
        private final Map<String, Long> orphanedSinceByLock = new HashMap<>();
        private final Map<String, Long> waitingSinceByClient = new HashMap<>();
        private final Set<String> longSessions = new HashSet<>();
        private boolean lastFaultIsBrief;
        private long nowNanos;
        private long longestOrphanedNanos;
        private long longestWaitNanos;
        private int disconnects;
        private int needlessDisconnects;
        private int lostSessions;
        private int failedRequests;
        private int elections;

        Replay(long startNanos) {
            this.startNanos = startNanos;
            nowNanos = startNanos;
        }

        void apply(Entry entry) {
            advanceTo(entry.nanos());
            String client = entry.client();
            int count = entry.nanos() >= startNanos ? 1 : 0;
            switch (entry.kind()) {
                case ACQUIRED -> {
                    holdersByLock
                            .computeIfAbsent(entry.detail(), _ -> new HashSet<>())
                            .add(client);
                    orphanedSinceByLock.remove(entry.detail());
                }
                case CONNECTED -> {
                    disconnected.remove(client);
                    suspended.remove(client);
                }
                case SUSPENDED -> {
                    onDisconnect(client, count);
                    suspended.add(client);
                }
                case DISCONNECTED -> onDisconnect(client, count);
                case LEASE_LOST ->
                    holdersByLock.getOrDefault(entry.detail(), new HashSet<>()).remove(client);
                case LOST -> {
                    onDisconnect(client, count);
                    lostSessions += count;
                    holdersByLock.values().forEach(holders -> holders.remove(client));
                }
                case DIED -> onDeath(client);
                case WRITING -> waitingSinceByClient.put(client, nowNanos);
                case FAILED -> failedRequests += count;
                case WRITTEN -> waitingSinceByClient.remove(client);
                case ELECTED -> elections++;
                case LONG_SESSION -> longSessions.add(client);
                case BRIEF_FAULT -> lastFaultIsBrief = true;
                case FAULT -> lastFaultIsBrief = false;
                case NOTE -> {}
            }
        }

        private void onDisconnect(String client, int count) {
            if (disconnected.add(client)) {
                disconnects += count;
                needlessDisconnects += lastFaultIsBrief && longSessions.contains(client) ? count : 0;
            }
        }

        private void onDeath(String client) {
            waitingSinceByClient.remove(client);
            holdersByLock.forEach((lock, holders) -> {
                if (holders.remove(client)) {
                    orphanedSinceByLock.put(lock, nowNanos);
                }
            });
        }

        private void advanceTo(long nanos) {
            long passedNanos = Math.max(0, nanos - nowNanos);
            nowNanos += passedNanos;
            holdersByLock.forEach((lock, holders) -> {
                if (holders.stream()
                                .filter(client -> !suspended.contains(client))
                                .count()
                        > 1) {
                    sharedNanosByLock.merge(lock, passedNanos, Long::sum);
                }
            });
            for (long since : orphanedSinceByLock.values()) {
                longestOrphanedNanos = Math.max(longestOrphanedNanos, nowNanos - since);
            }
            for (long since : waitingSinceByClient.values()) {
                longestWaitNanos = Math.max(longestWaitNanos, nowNanos - since);
            }
        }

        Result end(long endNanos) {
            advanceTo(endNanos);
            long sharedNanos = sharedNanosByLock.values().stream().reduce(0L, Math::max);
            return new Result(
                    sharedNanos / 1e9,
                    longestOrphanedNanos / 1e9,
                    orphanedSinceByLock.isEmpty(),
                    disconnects,
                    lostSessions,
                    failedRequests,
                    longestWaitNanos / 1e9,
                    elections,
                    needlessDisconnects);
        }
    }
}
