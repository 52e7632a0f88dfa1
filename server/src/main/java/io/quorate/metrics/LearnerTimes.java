package io.quorate.metrics;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Latencies per learner, by server id. They show which learner is slow. Thread-safe.
public final class LearnerTimes {
    /// Bounds the memory if server ids keep changing. No server has this many learners at once.
    static final int MAX_LEARNERS = 100;

    private final Map<Long, Times> byServer = new ConcurrentHashMap<>();

    /// @param queueSizes the packets that were queued behind a batch
    /// @param sendTimes the time from the start of sending a batch until the socket has accepted it
    /// @param acks the time from a proposal to the learner's ack
    private record Times(SharedHistogram queueSizes, SharedHistogram sendTimes, SharedHistogram acks) {
        Times() {
            this(new SharedHistogram(), new SharedHistogram(), new SharedHistogram());
        }
    }

    public void sent(long server, long packetsBehind, long nanos) {
        Times times = of(server);
        if (times != null) {
            times.queueSizes.add(packetsBehind);
            times.sendTimes.add(nanos / 1000);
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
        return known != null || byServer.size() >= MAX_LEARNERS
                ? known
                : byServer.computeIfAbsent(server, ignored -> new Times());
    }

    public Map<String, Distribution> queuedPackets() {
        return all(Times::queueSizes);
    }

    public Map<String, Distribution> sendTimes() {
        return all(Times::sendTimes);
    }

    public Map<String, Distribution> acks() {
        return all(Times::acks);
    }

    private Map<String, Distribution> all(Function<Times, SharedHistogram> histogram) {
        Map<String, Distribution> now = new TreeMap<>();
        byServer.forEach((server, times) ->
                now.put(Long.toString(server), histogram.apply(times).snapshot()));
        return now;
    }

    public void reset() {
        byServer.clear();
    }
}
