package io.quorate.admin.metrics;

import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.ExpositionFormats;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.prometheus.metrics.model.snapshots.Quantiles;
import io.prometheus.metrics.model.snapshots.SummarySnapshot;
import io.prometheus.metrics.model.snapshots.SummarySnapshot.SummaryDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.UnknownSnapshot;
import io.prometheus.metrics.model.snapshots.UnknownSnapshot.UnknownDataPointSnapshot;
import io.quorate.admin.Mode;
import io.quorate.admin.ServerStats;
import io.quorate.metrics.Distribution;
import io.quorate.metrics.Metric;
import io.quorate.metrics.Total;
import io.quorate.model.OpCode;
import io.quorate.transport.clients.statistics.Connections;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Exports the metrics to Prometheus. They have ZooKeeper's names, so existing dashboards keep working. In
/// addition, each operation has a latency histogram, which can be aggregated across servers.
public final class Prometheus {
    /// The upper bounds of the histogram buckets, in microseconds: 100, 200, 500, 1000 and so on, up to 10 s.
    private static final List<Long> BUCKETS = Stream.iterate(100L, decade -> decade * 10)
            .flatMap(decade -> Stream.of(decade, 2 * decade, 5 * decade))
            .limit(16)
            .toList();

    /// Matches the protobuf format in an `Accept` header. It is not offered, because it would need the protobuf
    /// library.
    private static final Pattern PROTOBUF = Pattern.compile("application/vnd\\.google\\.protobuf[^,]*,?");

    /// ZooKeeper 3.9 exports the quantile 0.9, and 3.10 exports 0.95.
    private static final List<Double> QUANTILES = List.of(0.5, 0.9, 0.95, 0.99);

    private static final List<Double> MEDIAN = List.of(0.5);

    private static final String TOTAL = "_total";

    private static final double MICROS_PER_SECOND = TimeUnit.SECONDS.toMicros(1);

    private final PrometheusRegistry registry = new PrometheusRegistry();
    private final ExpositionFormats formats = ExpositionFormats.init();
    private final ServerStats stats;
    private final QuantileWindow window;

    /// @param withJvm whether JVM metrics are included
    public Prometheus(ServerStats stats, QuantileWindow window, boolean withJvm) {
        this.stats = stats;
        this.window = window;
        registry.register((MultiCollector) this::collect);
        if (withJvm) {
            registry.register(new JvmCollector());
        }
    }

    /// Returns the content type of the output of {@link #write}.
    ///
    /// @param accepted the value of the header `Accept`; null for the plain text format
    public String type(@Nullable String accepted) {
        return writer(accepted).getContentType();
    }

    public void write(@Nullable String accepted, OutputStream out) throws IOException {
        writer(accepted).write(out, registry.scrape());
    }

    /// Prometheus prefers protobuf when it collects native histograms or creation times, but also accepts text.
    private ExpositionFormatWriter writer(@Nullable String accepted) {
        return formats.findWriter(
                accepted == null ? null : PROTOBUF.matcher(accepted).replaceAll(""));
    }

    private MetricSnapshots collect() {
        MetricSnapshots.Builder snapshots = MetricSnapshots.builder();
        Connections connections = stats.connections();
        Monitor.values(stats, connections).forEach((name, value) -> {
            if (value instanceof Number number) {
                snapshots.metricSnapshot(numbers(name, Map.of("", number)));
            } else if (value instanceof Total(long total)) {
                totals(name, Map.of("", total), snapshots);
            } else if (value instanceof Summary summary) {
                snapshots.metricSnapshot(summaries(name, List.of(summary(name, "", summary))));
            } else if (value instanceof NumberSet(var members, boolean isCounter) && isCounter) {
                totals(name, members, snapshots);
            } else if (value instanceof NumberSet(var members, var unused)) {
                snapshots.metricSnapshot(numbers(name, members));
            } else if (value instanceof SummarySet set) {
                snapshots.metricSnapshot(summaries(name, points(name, set)));
            }
        });
        snapshots.metricSnapshot(requests(connections.latencies()));
        snapshots.metricSnapshot(role());
        return snapshots.build();
    }

    /// `mntr` has the role as text.
    private MetricSnapshot role() {
        String mode = Mode.of(stats.status());
        GaugeSnapshot.Builder gauge =
                GaugeSnapshot.builder().name("server_role").help("1 for the role of this server, 0 for the others.");
        Mode.ALL.forEach(each -> gauge.dataPoint(GaugeSnapshot.GaugeDataPointSnapshot.builder()
                .labels(labels(each.replace('-', '_')))
                .value(each.equals(mode) ? 1 : 0)
                .build()));
        return gauge.build();
    }

    /// Exports a counter under both names: without `_total` as in ZooKeeper 3.9, and with it as in 3.10.
    private static void totals(String name, Map<String, Long> members, MetricSnapshots.Builder snapshots) {
        snapshots.metricSnapshot(numbers(name, members));
        if (!name.endsWith(TOTAL)) {
            snapshots.metricSnapshot(numbers(name + TOTAL, members));
        }
    }

    /// Exports untyped metrics, because the client library would append `_total` to the name of a counter.
    ///
    /// @param members the values by key; the key is empty for a single value
    private static MetricSnapshot numbers(String name, Map<String, ? extends Number> members) {
        List<UnknownDataPointSnapshot> points = members.entrySet().stream()
                .map(member ->
                        new UnknownDataPointSnapshot(member.getValue().doubleValue(), labels(member.getKey()), null))
                .toList();
        return new UnknownSnapshot(new MetricMetadata(name, name), points);
    }

    private static MetricSnapshot summaries(String name, List<SummaryDataPointSnapshot> points) {
        return new SummarySnapshot(new MetricMetadata(name, name), points);
    }

    private static Labels labels(String key) {
        return key.isEmpty() ? Labels.EMPTY : Labels.of("key", key);
    }

    private List<SummaryDataPointSnapshot> points(String name, SummarySet set) {
        List<SummaryDataPointSnapshot> points = new ArrayList<>();
        set.members().forEach((key, summary) -> points.add(summary(name, key, summary)));
        if (set.alsoWithoutKey()) {
            // Export an empty series, not the total: a query that sums all series would count it twice.
            points.add(summary(name, "", new Summary(Distribution.EMPTY, Metric.Kind.SIZES)));
        }
        return points;
    }

    /// Count and sum cover the whole uptime, the quantiles only the window.
    private SummaryDataPointSnapshot summary(String name, String key, Summary summary) {
        Distribution all = summary.distribution();
        Distribution recent = window.recent(name, key, all);
        // As in ZooKeeper, a graph has a gap where nothing happened.
        boolean isQuiet = recent.count() == 0 && all.count() > 0;
        double unit = summary.unit();
        Quantiles.Builder quantiles = Quantiles.builder();
        for (double share : summary.kind() == Metric.Kind.TIMES_WITH_QUANTILES ? QUANTILES : MEDIAN) {
            quantiles.quantile(share, isQuiet ? Double.NaN : recent.quantile(share) / unit);
        }
        return SummaryDataPointSnapshot.builder()
                .labels(labels(key))
                .count(all.count())
                .sum(all.sum() / unit)
                .quantiles(quantiles.build())
                .build();
    }

    private static MetricSnapshot requests(Map<OpCode, Distribution> latencies) {
        HistogramSnapshot.Builder histogram = HistogramSnapshot.builder()
                .name("quorate_request_seconds")
                .help("Time from the arrival of a request to its reply, by operation.");
        latencies.forEach((op, latency) -> histogram.dataPoint(HistogramDataPointSnapshot.builder()
                .labels(Labels.of("operation", op.name().toLowerCase(Locale.ROOT)))
                .classicHistogramBuckets(buckets(latency))
                .sum(latency.sum() / MICROS_PER_SECOND)
                .build()));
        return histogram.build();
    }

    private static ClassicHistogramBuckets buckets(Distribution latency) {
        ClassicHistogramBuckets.Builder buckets = ClassicHistogramBuckets.builder();
        long below = 0;
        for (long end : BUCKETS) {
            long upTo = latency.countUpTo(end);
            buckets.bucket(end / MICROS_PER_SECOND, upTo - below);
            below = upTo;
        }
        return buckets.bucket(Double.POSITIVE_INFINITY, latency.count() - below).build();
    }
}
