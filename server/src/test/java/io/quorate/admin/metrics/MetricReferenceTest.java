package io.quorate.admin.metrics;

import io.quorate.admin.FixedServerStats;
import io.quorate.admin.ServerStats;
import io.quorate.metrics.Metric;
import io.quorate.metrics.Total;
import io.quorate.protocol.peer.ServerState;
import io.quorate.reference.ReferencePage;
import io.quorate.transport.SocketLoops;
import io.quorate.transport.TestLimits;
import io.quorate.transport.clients.ClientListener;
import io.quorate.transport.clients.statistics.Connections;
import io.quorate.transport.tls.Encryption;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// `docs/metrics.md` has every metric of every role, with its type.
final class MetricReferenceTest {
    private static Connections idle() {
        try (SocketLoops loops = new SocketLoops(1)) {
            return new ClientListener(loops, TestLimits.of(), Encryption.NONE, _ -> {}, (_, _) -> null).table();
        }
    }

    @Test
    void pageHasEveryMetric() throws IOException {
        Map<String, List<String>> types = new HashMap<>();
        for (ServerState state : ServerState.values()) {
            ServerStats stats = new FixedServerStats(FixedServerStats.status(state, "broadcast", true, false));
            Monitor.values(stats, idle()).forEach((name, series) -> types.put(name, List.of(typeOfAll(series))));
        }
        addPrometheusOnly(types);
        List<String> alwaysZero = new ArrayList<>();
        UnsupportedMetrics.emit((name, _) -> alwaysZero.add(name));
        alwaysZero.forEach(types::remove);

        ReferencePage page = new ReferencePage("metrics.md");
        page.updateTables("metric", types);
        page.updateLastParagraph(alwaysZero);
        page.verify();
    }

    /// The fixed statistics leave some gauges without a series.
    private static String typeOfAll(Map<String, Object> series) {
        String type = type(series.values().stream().findFirst().orElse(0));
        return series.keySet().equals(Set.of(Monitor.NO_KEY)) ? type : type + " by key";
    }

    private static String type(Object value) {
        return switch (value) {
            case String _ -> "text";
            case Number _ -> "gauge";
            case Total _ -> "counter";
            case Summary summary -> summary.kind() == Metric.Kind.TIMES_WITH_QUANTILES ? "quantiles" : "summary";
            default -> throw new AssertionError("unknown type of metric: " + value);
        };
    }

    private static void addPrometheusOnly(Map<String, List<String>> types) throws IOException {
        ServerStats stats = new FixedServerStats(FixedServerStats.LEADER);
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrometheusTest.scrape(new Prometheus(stats, new QuantileWindow(stats), false), Map.of())
                .content()
                .writeTo(text);
        text.toString(StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.startsWith("# TYPE "))
                .map(line -> line.split(" ", -1))
                .filter(words -> !types.containsKey(words[2].replaceFirst("_total$", "")))
                .forEach(words -> types.putIfAbsent(words[2], List.of(words[3])));
    }
}
