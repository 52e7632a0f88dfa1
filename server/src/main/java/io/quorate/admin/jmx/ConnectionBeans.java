package io.quorate.admin.jmx;

import io.quorate.admin.Numbers;
import io.quorate.admin.ServerStats;
import io.quorate.admin.words.ConnectionFormat;
import io.quorate.model.SessionId;
import io.quorate.transport.clients.statistics.Connections;
import java.net.Inet6Address;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.management.ObjectName;

/// One bean per connected client. The beans are created by the periodic refresh, not on connect. Their values
/// are up to a second old. With more than {@link #MAX_BEANS} clients, none are registered.
final class ConnectionBeans {
    static final int MAX_BEANS = 1000;

    private static final long MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ServerStats stats;

    /// An exporter reads each attribute of each bean at once.
    private Map<SessionId, Connections.Row> rows = Map.of();

    private long listedNanos = System.nanoTime() - MAX_AGE_NANOS;

    ConnectionBeans(ServerStats stats) {
        this.stats = stats;
    }

    /// Returns the beans of the current connections, by name.
    ///
    /// @param parent the name of the parent bean
    /// @param level the number of parts in that name
    Map<String, Supplier<Bean>> refresh(String parent, int level) {
        Map<String, Supplier<Bean>> beans = new HashMap<>();
        if (stats.status().counts().connections() <= MAX_BEANS) {
            String prefix = "%s,name%d=Connections,name%d=".formatted(parent, level, level + 1);
            for (Connections.Row row : list().values()) {
                if (!row.session().equals(SessionId.NONE)) {
                    beans.put(prefix + host(row) + ",name" + (level + 2) + "=" + row.session(), () -> bean(row));
                }
            }
        }
        return beans;
    }

    private synchronized Map<SessionId, Connections.Row> list() {
        Map<SessionId, Connections.Row> now = new HashMap<>();
        stats.connections().rows().forEach(row -> now.put(row.session(), row));
        rows = now;
        listedNanos = System.nanoTime();
        return now;
    }

    private synchronized Connections.Row current(Connections.Row first) {
        return (System.nanoTime() - listedNanos < MAX_AGE_NANOS ? rows : list()).getOrDefault(first.session(), first);
    }

    private static String host(Connections.Row row) {
        String host = row.remote().getAddress().getHostAddress();
        return row.remote().getAddress() instanceof Inet6Address ? ObjectName.quote(host) : host;
    }

    private Bean bean(Connections.Row first) {
        Supplier<Connections.Row> row = () -> current(first);
        return new Bean("A client's connection")
                .attribute(
                        "SourceIP",
                        String.class,
                        () -> first.remote().getAddress().getHostAddress() + ":"
                                + first.remote().getPort())
                .attribute("SessionId", String.class, () -> first.session().toString())
                .attribute("SessionTimeout", int.class, first::timeoutMillis)
                .attribute("StartedTime", String.class, () -> Numbers.time(first.establishedMillis()))
                .attribute(
                        "EphemeralNodes",
                        String[].class,
                        () -> stats.ephemeralsOf(first.session()).stream()
                                .sorted()
                                .toArray(String[]::new))
                .attribute("PacketsReceived", long.class, () -> row.get().received())
                .attribute("PacketsSent", long.class, () -> row.get().sent())
                .attribute("OutstandingRequests", long.class, () ->
                        (long) row.get().outstanding())
                .attribute("MinLatency", long.class, () -> row.get().latency().minMillis())
                .attribute("AvgLatency", long.class, () ->
                        (long) row.get().latency().averageMillis())
                .attribute("MaxLatency", long.class, () -> row.get().latency().maxMillis())
                .attribute("LastLatency", long.class, () -> row.get().lastLatencyMillis())
                .attribute(
                        "LastOperation",
                        String.class,
                        () -> ConnectionFormat.shortName(row.get().lastOp()))
                .attribute("LastCxid", String.class, () -> Numbers.hex(row.get().lastXid()))
                .attribute("LastZxid", String.class, () -> row.get().lastZxid().toString())
                .attribute("LastResponseTime", String.class, () -> lastResponseTime(row.get()))
                .operation("terminateSession", () -> stats.operations().terminateSession(first.session()))
                .operation("terminateConnection", () -> stats.operations().terminateConnection(first.remote()))
                .operation("resetCounters", () -> stats.operations().resetConnection(first.remote()));
    }

    private static String lastResponseTime(Connections.Row row) {
        long agoMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime()) - row.lastResponseMillis();
        return Numbers.time(System.currentTimeMillis() - agoMillis);
    }
}
