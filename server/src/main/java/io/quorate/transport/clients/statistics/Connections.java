package io.quorate.transport.clients.statistics;

import io.quorate.metrics.Distribution;
import io.quorate.metrics.Sizes;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The client connections and their statistics.
///
/// @param received packets since the start or the last reset, including closed connections; likewise `sent` and
///     `latencies`
/// @param latencies per operation that has occurred, in microseconds
/// @param responses the reply sizes in the same period
/// @param rowsNow lists the connections at each call, at a cost that grows with their number
/// @param countersNow likewise, further client metrics by name, in display order: `Total`s, `Long`s, `Double`s, and
///     `Distribution`s of sizes
/// @param latency over all operations; an operator can reset it without resetting `latencies`
public record Connections(
        int count,
        Supplier<List<Row>> rowsNow,
        long received,
        long sent,
        int outstanding,
        Map<OpCode, Distribution> latencies,
        Sizes responses,
        Supplier<Map<String, Object>> countersNow,
        Latency latency) {

    /// With the latency over all of `latencies`.
    public Connections(
            List<Row> rows,
            long received,
            long sent,
            int outstanding,
            Map<OpCode, Distribution> latencies,
            Sizes responses,
            Map<String, Object> counters) {
        this(
                rows.size(),
                () -> rows,
                received,
                sent,
                outstanding,
                latencies,
                responses,
                () -> counters,
                Latency.of(Distribution.of(latencies.values())));
    }

    private static final long MICROS_PER_MILLI = 1000;

    /// The statistics before the client port is open.
    public static final Connections NONE = new Connections(List.of(), 0, 0, 0, Map.of(), Sizes.NONE, Map.of());

    public List<Row> rows() {
        return rowsNow.get();
    }

    public Map<String, Object> counters() {
        return countersNow.get();
    }

    /// Returns the latency of either reads or writes, in microseconds.
    public Distribution latency(boolean ofWrites) {
        return Distribution.of(latencies.entrySet().stream()
                .filter(entry -> isWrite(entry.getKey()) == ofWrites)
                .map(Map.Entry::getValue)
                .toList());
    }

    private static boolean isWrite(OpCode op) {
        return op.kind() == OpCode.Kind.WRITE || op == OpCode.CREATE_SESSION;
    }

    public record Latency(long minMillis, double averageMillis, long maxMillis) {
        static Latency of(Distribution micros) {
            return new Latency(
                    micros.min() / MICROS_PER_MILLI,
                    micros.average() / MICROS_PER_MILLI,
                    micros.max() / MICROS_PER_MILLI);
        }
    }

    /// One connection.
    ///
    /// @param session `NONE` if the connection has no session
    /// @param reading whether the server is reading its requests, that is, not throttling it
    /// @param expiryMillis when its session expires if the client stays silent, in Unix time
    /// @param lastOp null before the first request; the other `last...` values are then undefined
    public record Row(
            InetSocketAddress remote,
            SessionId session,
            int timeoutMillis,
            boolean reading,
            int outstanding,
            long received,
            long sent,
            long establishedMillis,
            long expiryMillis,
            @Nullable OpCode lastOp,
            int lastXid,
            Zxid lastZxid,
            long lastResponseMillis,
            long lastLatencyMillis,
            Latency latency,
            boolean encrypted) {}
}
