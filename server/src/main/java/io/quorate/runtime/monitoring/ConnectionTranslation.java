package io.quorate.runtime.monitoring;

import io.quorate.admin.Connections;
import io.quorate.admin.ServerStats.Sizes;
import io.quorate.transport.clients.statistics.ConnectionTable;
import io.quorate.transport.clients.statistics.Latency;
import java.util.concurrent.TimeUnit;

/// Converts the transport's connection table to the types of {@link io.quorate.admin}, which must not import it.
public final class ConnectionTranslation {
    private ConnectionTranslation() {}

    public static Connections translate(ConnectionTable table) {
        return new Connections(
                table.rows().stream().map(ConnectionTranslation::translate).toList(),
                table.totals().received(),
                table.totals().sent(),
                table.totals().outstanding(),
                table.totals().latencies(),
                new Sizes(
                        table.totals().replies().last(),
                        table.totals().replies().min(),
                        table.totals().replies().max()),
                ClientCounters.of(table));
    }

    private static Connections.Row translate(ConnectionTable.Row row) {
        return new Connections.Row(
                row.remote(),
                row.session(),
                row.timeoutMillis(),
                row.reading(),
                row.outstanding(),
                row.received(),
                row.sent(),
                row.establishedMillis(),
                expiryMillis(row),
                row.last().op(),
                row.last().xid(),
                row.last().zxid(),
                TimeUnit.NANOSECONDS.toMillis(row.last().answeredNanos()),
                row.last().latencyMillis(),
                translate(row.latency()),
                row.encrypted());
    }

    private static long expiryMillis(ConnectionTable.Row row) {
        long answeredNanos = row.last().answeredNanos();
        long lastActiveMillis = answeredNanos == 0
                ? row.establishedMillis()
                : System.currentTimeMillis() - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - answeredNanos);
        return lastActiveMillis + row.timeoutMillis();
    }

    private static Connections.Latency translate(Latency latency) {
        return new Connections.Latency(latency.minMillis(), latency.averageMillis(), latency.maxMillis());
    }
}
