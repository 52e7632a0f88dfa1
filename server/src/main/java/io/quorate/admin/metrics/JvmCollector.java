package io.quorate.admin.metrics;

import io.prometheus.metrics.instrumentation.jvm.JvmMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.prometheus.metrics.model.snapshots.UnknownSnapshot;
import io.prometheus.metrics.model.snapshots.UnknownSnapshot.UnknownDataPointSnapshot;
import java.util.regex.Pattern;

/// The JVM's memory, thread and GC metrics. They have the current names of the Prometheus client, and also the
/// older names that ZooKeeper exports and dashboards use.
final class JvmCollector {
    private static final Pattern MEMORY = Pattern.compile("jvm_memory_(pool_)?(used|committed|max|init)_bytes");

    /// Registering the metrics is slow. It happens when the first scrape loads this class.
    private static final PrometheusRegistry REGISTRY = new PrometheusRegistry();

    static {
        JvmMetrics.builder().register(REGISTRY);
    }

    private JvmCollector() {}

    static void export(MetricSnapshots.Builder all) {
        REGISTRY.scrape().forEach(metric -> add(metric, all));
    }

    private static void add(MetricSnapshot metric, MetricSnapshots.Builder all) {
        String name = metric.getMetadata().getName();
        String help = metric.getMetadata().getHelp();
        switch (metric) {
            // ZooKeeper has a gauge of this name and a counter `jvm_classes_loaded_total`. The Prometheus
            // client treats the two names as duplicates unless the counter is untyped.
            case CounterSnapshot loaded
            when name.equals("jvm_classes_loaded") ->
                loaded.getDataPoints()
                        .forEach(point -> all.metricSnapshot(UnknownSnapshot.builder()
                                .name("jvm_classes_loaded_total")
                                .help(help)
                                .dataPoint(UnknownDataPointSnapshot.builder()
                                        .value(point.getValue())
                                        .build())
                                .build()));
            case InfoSnapshot runtime
            when name.equals("jvm_runtime") -> {
                all.metricSnapshot(runtime);
                all.metricSnapshot(new InfoSnapshot(new MetricMetadata("jvm", help), runtime.getDataPoints()));
            }
            case GaugeSnapshot gauge -> {
                all.metricSnapshot(gauge);
                String legacyName = name.equals("jvm_classes_currently_loaded")
                        ? "jvm_classes_loaded"
                        : MEMORY.matcher(name).replaceFirst("jvm_memory_$1bytes_$2");
                if (!legacyName.equals(name)) {
                    all.metricSnapshot(new GaugeSnapshot(new MetricMetadata(legacyName, help), gauge.getDataPoints()));
                }
            }
            default -> all.metricSnapshot(metric);
        }
    }
}
