package io.quorate.admin.metrics;

import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.quorate.metrics.ClientLoad;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/// Gauges for the most expensive clients. They are few, as each name is a time series.
final class TopClients {
    private static final String PREFIX = "top_client_";

    private static final int MAX_CLIENTS = 5;

    private static final Map<String, ToDoubleFunction<ClientLoad>> GAUGES = Map.of(
            "cpu_ratio", load -> load.costMicros() / 1e6,
            "requests_per_second", ClientLoad::requests,
            "writes_per_second", ClientLoad::writes,
            "bytes_per_second", load -> load.bytesIn() + load.bytesOut(),
            "sessions", ClientLoad::sessions,
            "watches", ClientLoad::watches,
            "ephemerals", ClientLoad::ephemerals);

    private TopClients() {}

    /// @param loads the most expensive first
    static void export(List<ClientLoad> loads, MetricSnapshots.Builder snapshots) {
        List<ClientLoad> top = loads.stream()
                .filter(load -> !load.client().equals(ClientLoad.OTHERS))
                .limit(MAX_CLIENTS)
                .toList();
        GAUGES.forEach((name, value) -> {
            GaugeSnapshot.Builder gauge =
                    GaugeSnapshot.builder().name(PREFIX + name).help("Of the most expensive clients.");
            top.forEach(load -> gauge.dataPoint(GaugeSnapshot.GaugeDataPointSnapshot.builder()
                    .labels(Labels.of("key", load.client()))
                    .value(value.applyAsDouble(load))
                    .build()));
            snapshots.metricSnapshot(gauge.build());
        });
    }
}
