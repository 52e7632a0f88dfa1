package io.quorate.console;

import io.quorate.metrics.Distribution;
import io.quorate.model.OpCode;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Turns the latency histograms, which cover the whole uptime, into the traffic between two samples. Pings count
/// as neither reads nor writes.
final class TrafficMeter {
    /// Requests of this server's clients.
    ///
    /// @param p99Micros null without a request
    record Traffic(double perSecond, @Nullable Long p99Micros) {}

    private final Predicate<OpCode> counted;
    private Distribution before = Distribution.EMPTY;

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
    Traffic next(Map<OpCode, Distribution> latencies, long millis) {
        Distribution all = Distribution.of(latencies.entrySet().stream()
                .filter(entry -> counted.test(entry.getKey()))
                .map(Map.Entry::getValue)
                .toList());
        Distribution added = all.since(before);
        before = all;
        return new Traffic(rate(added.count(), millis), added.count() == 0 ? null : added.quantile(0.99));
    }

    /// Per second, with two decimals.
    static double rate(long count, long millis) {
        return Math.round(count * 100_000.0 / Math.max(1, millis)) / 100.0;
    }
}
