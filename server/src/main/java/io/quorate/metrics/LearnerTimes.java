package io.quorate.metrics;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Latencies per learner, by server id. They show which learner is slow. Thread-safe.
public final class LearnerTimes {
    /// Bounds the memory if server ids keep changing. No server has this many learners at once.
    static final int MOST = 100;

    private final Map<Long, Times> byServer = new ConcurrentHashMap<>();

    /// @param waiting the packets that were queued behind a batch
    /// @param waits the time from the start of sending a batch until the socket has accepted it
    /// @param acks the time from a proposal to the learner's ack
    private record Times(Tally waiting, Tally waits, Tally acks) {
        Times() {
            this(new Tally(), new Tally(), new Tally());
        }
    }

    public void sent(long server, long packetsBehind, long nanos) {
        Times times = of(server);
        if (times != null) {
            times.waiting.add(packetsBehind);
            times.waits.add(nanos / 1000);
        }
    }

    public void acknowledged(long server, long nanos) {
        Times times = of(server);
        if (times != null) {
            times.acks.add(nanos / 1000);
        }
    }

    private @Nullable Times of(long server) {
        Times known = byServer.get(server);
        return known != null || byServer.size() >= MOST
                ? known
                : byServer.computeIfAbsent(server, ignored -> new Times());
    }

    public Map<String, Distribution> packetsWaiting() {
        return all(Times::waiting);
    }

    public Map<String, Distribution> waits() {
        return all(Times::waits);
    }

    public Map<String, Distribution> acks() {
        return all(Times::acks);
    }

    private Map<String, Distribution> all(Function<Times, Tally> tally) {
        Map<String, Distribution> now = new TreeMap<>();
        byServer.forEach((server, times) ->
                now.put(Long.toString(server), tally.apply(times).now()));
        return now;
    }

    public void reset() {
        byServer.clear();
    }
}
