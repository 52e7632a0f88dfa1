package io.quorate.transport.clients;

import io.quorate.metrics.Distribution;
import io.quorate.metrics.Sizes;
import io.quorate.metrics.Total;
import io.quorate.model.OpCode;
import io.quorate.transport.clients.statistics.CloseLog;
import io.quorate.transport.clients.statistics.CloseReason;
import io.quorate.transport.clients.statistics.Connections;
import io.quorate.transport.clients.statistics.LatencyPeriod;
import io.quorate.transport.clients.statistics.LoopTraffic;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/// Adds up the traffic of all event loops, throttling and closed connections. The counters have
/// ZooKeeper's names, except for the additional ones per close reason. Thread-safe.
public final class ClientCounters {
    private final ClientListener listener;
    private final Collection<ResponseDelivery> loops;
    private volatile LatencyPeriod period = LatencyPeriod.WHOLE;
    private volatile long authFailuresAtReset;

    ClientCounters(ClientListener listener, Collection<ResponseDelivery> loops) {
        this.listener = listener;
        this.loops = loops;
    }

    Connections table(int count, Supplier<List<Connections.Row>> rows) {
        Map<OpCode, Distribution> latencies = latencies();
        return new Connections(
                count,
                rows,
                sum(loop -> loop.traffic().received()),
                sum(loop -> loop.traffic().sent()),
                listener.requestsInFlight(),
                latencies,
                replySizes(),
                () -> counters(latencies),
                period.latency(Distribution.of(latencies.values())));
    }

    /// The last size is that of the event loop which has delivered last.
    private Sizes replySizes() {
        Sizes all = Sizes.NONE;
        long newestNanos = 0;
        for (ResponseDelivery loop : loops) {
            Sizes sizes = loop.writer().replySizes().sizes();
            long nanos = loop.deliveredNanos();
            if (sizes.last() >= 0 && (all.last() < 0 || nanos - newestNanos > 0)) {
                newestNanos = nanos;
                all = sizes.merge(all);
            } else {
                all = all.merge(sizes);
            }
        }
        return all;
    }

    synchronized void resetTotals() {
        for (ResponseDelivery loop : loops) {
            loop.traffic().reset();
            loop.writer().resetCounters();
        }
        period = LatencyPeriod.WHOLE;
    }

    public void resetPackets() {
        traffic().forEach(LoopTraffic::resetPackets);
    }

    public synchronized void resetLatency() {
        period = LatencyPeriod.after(Distribution.of(latencies().values()));
    }

    public synchronized void resetMaxLatency() {
        Distribution all = Distribution.of(latencies().values());
        period = period.withMaxAfter(all);
    }

    public void resetAuthFailures() {
        authFailuresAtReset = listener.closeLog().countOf(CloseReason.AUTH_FAILED);
    }

    public void resetHandshakesWithoutCertificate() {
        listener.handshakes().resetWithoutCertificate();
    }

    Map<OpCode, Distribution> latencies() {
        return LoopTraffic.latencies(traffic());
    }

    private List<LoopTraffic> traffic() {
        return loops.stream().map(ResponseDelivery::traffic).toList();
    }

    /// Returns the counters in display order.
    private Map<String, Object> counters(Map<OpCode, Distribution> latencies) {
        Map<String, Object> counters = new LinkedHashMap<>();
        ObjLongConsumer<String> total = (name, value) -> counters.put(name, new Total(value));
        CloseLog closed = listener.closeLog();
        total.accept("bytes_received_count", sum(loop -> loop.traffic().receivedBytes()));
        total.accept("response_bytes", sum(loop -> loop.writer().replySizes().sum()));
        total.accept("watch_bytes", sum(loop -> loop.writer().notifiedBytes()));
        listener.handshakes().emitHandshakes(counters::put);
        total.accept("unsuccessful_handshake", closed.countOf(CloseReason.BAD_TLS));
        counters.put("auth_failed_count", Math.max(0, closed.countOf(CloseReason.AUTH_FAILED) - authFailuresAtReset));
        total.accept(
                "connection_rejected",
                closed.countOf(
                        CloseReason.TOO_MANY,
                        CloseReason.TOO_MANY_FROM_ADDRESS,
                        CloseReason.TOO_FEW_DESCRIPTORS,
                        CloseReason.TOO_MANY_HANDSHAKES));
        listener.handshakes().emitThrottle(counters::put);
        total.accept("sessionless_connections_expired", closed.countOf(CloseReason.SILENCE));
        total.accept("large_requests_rejected", closed.countOf(CloseReason.TOO_LARGE_REQUESTS));
        total.accept("request_throttle_wait_count", listener.requestThrottle().waits());
        total.accept("throttled_ops", listener.requestThrottle().refusals());
        counters.put("waiting_output_bytes", listener.outputMemory().waitingBytes());
        long all = closed.countOf(CloseReason.values());
        total.accept("connection_drop_count", all);
        total.accept("connections_closed", all);
        Map<String, Long> byMetric = new LinkedHashMap<>();
        for (CloseReason reason : CloseReason.values()) {
            byMetric.merge("connections_closed_" + reason.metric(), closed.countOf(reason), Long::sum);
        }
        byMetric.forEach(total::accept);
        counters.putAll(OperationCounts.of(LoopTraffic.operations(traffic(), latencies)));
        return counters;
    }

    private long sum(ToLongFunction<ResponseDelivery> value) {
        return loops.stream().mapToLong(value).sum();
    }
}
