package io.quorate.console;

import io.quorate.metrics.Distribution;
import io.quorate.model.OpCode;
import java.util.Map;
import java.util.function.Predicate;

/// Turns the latency histograms, which cover the whole uptime, into the traffic between two samples. Pings count
/// as neither reads nor writes.
final class TrafficMeter {
    private final Predicate<OpCode> counted;
    private Distribution.Baseline before = Distribution.EMPTY.baseline();

    private TrafficMeter(Predicate<OpCode> counted) {
        this.counted = counted;
    }

    static TrafficMeter ofReads() {
        return new TrafficMeter(op -> op.kind() == OpCode.Kind.READ);
    }

    /// All requests that wait for the leader.
    static TrafficMeter ofWrites() {
        return new TrafficMeter(op ->
                op.kind() == OpCode.Kind.WRITE || op.kind() == OpCode.Kind.BARRIER || op == OpCode.CREATE_SESSION);
    }

    /// @param millis the time since the previous call
    Sample.Traffic next(Map<OpCode, Distribution> latencies, long millis) {
        Distribution all = Distribution.of(latencies.entrySet().stream()
                .filter(entry -> counted.test(entry.getKey()))
                .map(Map.Entry::getValue)
                .toList());
        Distribution added = all.since(before);
        before = all.baseline();
        return Sample.Traffic.of(added, millis);
    }
}
