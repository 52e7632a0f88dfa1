package io.quorate.admin.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.FixedServerStats;
import io.quorate.admin.ServerStats;
import io.quorate.metrics.Measurements;
import io.quorate.metrics.Metric;
import io.quorate.transport.web.WebRequest;
import io.quorate.transport.web.WebResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Dashboards for ZooKeeper must find their metrics.
final class PrometheusTest {
    private static Prometheus prometheus(boolean withJvm) {
        FixedServerStats stats = new FixedServerStats(FixedServerStats.LEADER);
        return new Prometheus(stats, new QuantileWindow(stats), withJvm);
    }

    private static List<String> lines(boolean withJvm) throws IOException {
        return lines(prometheus(withJvm));
    }

    static WebResponse scrape(Prometheus prometheus, Map<String, String> headers) {
        return prometheus.answer(
                new WebRequest(
                        "GET",
                        "/metrics",
                        Map.of(),
                        headers,
                        InetAddress.getLoopbackAddress(),
                        null,
                        InputStream.nullInputStream()),
                Prometheus.Clients.NAMED);
    }

    private static List<String> lines(Prometheus prometheus) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        scrape(prometheus, Map.of()).content().writeTo(out);
        return out.toString(StandardCharsets.UTF_8).lines().toList();
    }

    @Test
    void onlyTheTopFiveClientsAreNamed() throws IOException {
        var server = new FixedServerStats(FixedServerStats.LEADER);
        var prometheus = new Prometheus(server, new QuantileWindow(server), false);
        var request = new WebRequest(
                "GET", "/", Map.of(), Map.of(), InetAddress.getLoopbackAddress(), null, InputStream.nullInputStream());
        var named = new ByteArrayOutputStream();
        var unnamed = new ByteArrayOutputStream();
        prometheus.answer(request, Prometheus.Clients.NAMED).content().writeTo(named);
        prometheus.answer(request, Prometheus.Clients.NONE).content().writeTo(unnamed);

        assertThat(named.toString(StandardCharsets.UTF_8))
                .contains("top_client_requests_per_second{key=\"digest:app4\"} 2.5")
                .doesNotContain("app5");
        assertThat(unnamed.toString(StandardCharsets.UTF_8))
                .contains("znode_count")
                .doesNotContain("digest:app");
    }

    @Test
    void namesAreZooKeepers() throws IOException {
        assertThat(lines(false))
                .contains(
                        "znode_count 5.0",
                        "diff_count 2.0",
                        "diff_count_total 2.0",
                        "op_count_total 9.0",
                        "fsynctime_count 2",
                        "fsynctime_sum 7.0",
                        "readlatency_count 2",
                        "updatelatency{quantile=\"0.5\"} 4.015",
                        "updatelatency{quantile=\"0.9\"} 4.015",
                        "updatelatency{quantile=\"0.95\"} 4.015")
                .noneMatch(line -> line.startsWith("jvm_memory")
                        || line.startsWith("znode_count_total")
                        || line.contains("_total_total"));
    }

    @Test
    void quantilesCoverTheLastMinuteAndCountsTheWholeUptime() throws IOException {
        Measurements measurements = new Measurements();
        FixedServerStats fixed = new FixedServerStats(FixedServerStats.LEADER);
        ServerStats stats = (ServerStats) Proxy.newProxyInstance(
                ServerStats.class.getClassLoader(),
                new Class<?>[] {ServerStats.class},
                (_, method, arguments) ->
                        method.getName().equals("measurements") ? measurements : method.invoke(fixed, arguments));
        QuantileWindow window = new QuantileWindow(stats);
        Prometheus prometheus = new Prometheus(stats, window, false);
        Runnable aMinutePasses = () -> IntStream.range(0, 6).forEach(_ -> window.advance());

        IntStream.range(0, 1000).forEach(_ -> measurements.recordDuration(Metric.PROPOSAL_LATENCY, 100_000));
        aMinutePasses.run();
        aMinutePasses.run();
        assertThat(lines(prometheus)).as("the first scrape").contains("proposal_latency{quantile=\"0.99\"} 0.1");

        aMinutePasses.run();
        measurements.recordDuration(Metric.PROPOSAL_LATENCY, 200_000_000);
        assertThat(lines(prometheus)).contains("proposal_latency{quantile=\"0.99\"} 0.1");

        window.advance();
        assertThat(lines(prometheus))
                .contains("proposal_latency{quantile=\"0.5\"} 200.703", "proposal_latency_count 1001");

        aMinutePasses.run();
        assertThat(lines(prometheus))
                .contains(
                        "proposal_latency{quantile=\"0.5\"} NaN",
                        "proposal_latency_count 1001",
                        "updatelatency{quantile=\"0.99\"} NaN",
                        "ack_latency{key=\"2\",quantile=\"0.5\"} NaN",
                        "write_per_namespace{key=\"app\",quantile=\"0.5\"} NaN");

        measurements.reset();
        measurements.recordDuration(Metric.PROPOSAL_LATENCY, 100_000);
        assertThat(lines(prometheus)).contains("proposal_latency{quantile=\"0.99\"} 0.1");
    }

    /// Release 0.1.0 has it without a label, 0.2.0 with one.
    @Test
    void theQueueSizeOfLearnersExistsWithAndWithoutALabel() throws IOException {
        assertThat(lines(false))
                .contains(
                        "learner_handler_qp_size{quantile=\"0.5\"} 0.0",
                        "learner_handler_qp_size_count 0",
                        "learner_handler_qp_size_sum 0.0",
                        "learner_handler_qp_size_sum{key=\"2\"} 7.0");
    }

    @Test
    void eachOperationHasItsHistogram() throws IOException {
        assertThat(lines(false))
                .contains(
                        "# TYPE quorate_request_seconds histogram",
                        "quorate_request_seconds_bucket{operation=\"get_data\",le=\"0.001\"} 1",
                        "quorate_request_seconds_bucket{operation=\"get_data\",le=\"+Inf\"} 2",
                        "quorate_request_seconds_count{operation=\"set_data\"} 1");
    }

    @Test
    void eachNamespaceHasItsLabel() throws IOException {
        assertThat(lines(false))
                .contains(
                        "read_per_namespace_count{key=\"app\"} 2",
                        "read_per_namespace_sum{key=\"b\"} 100.0",
                        "write_per_namespace{key=\"app\",quantile=\"0.5\"} 100.0",
                        "quota_count_limit_per_namespace{key=\"app\"} 9.0",
                        "quota_bytes_limit_per_namespace{key=\"app\"} 109.0",
                        "quota_bytes_limit_per_namespace{key=\"free\"} -1.0",
                        "quota_exceeded_error_per_namespace{key=\"app\"} 1.0",
                        "quota_exceeded_error_per_namespace_total{key=\"app\"} 1.0",
                        "quota_count_usage_per_namespace{key=\"app\"} 4.0",
                        "quota_bytes_usage_per_namespace{key=\"app\"} 72.0");
    }

    /// Prometheus 3 sends this header when it collects native histograms or creation times.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "application/vnd.google.protobuf;proto=io.prometheus.client.MetricFamily;encoding=delimited;q=0.6,"
                        + "application/openmetrics-text;version=1.0.0;escaping=allow-utf-8;q=0.5,"
                        + "text/plain;version=0.0.4;q=0.3,*/*;q=0.2",
                "application/vnd.google.protobuf;proto=io.prometheus.client.MetricFamily;encoding=delimited"
            })
    void scraperThatPrefersProtobufGetsText(String accepted) throws IOException {
        WebResponse response = scrape(prometheus(true), Map.of("accept", accepted));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        response.content().writeTo(out);
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("znode_count 5");
        assertThat(response.type())
                .startsWith(accepted.contains("openmetrics") ? "application/openmetrics-text" : "text/plain");
    }

    @Test
    void theJvmIsShownOnRequest() throws IOException {
        assertThat(lines(true))
                .anyMatch(line -> line.startsWith("jvm_memory_used_bytes"))
                .as("as ZooKeeper's servers call it")
                .anyMatch(line -> line.startsWith("jvm_memory_bytes_used"))
                .anyMatch(line -> line.startsWith("jvm_classes_loaded "))
                .anyMatch(line -> line.startsWith("jvm_classes_loaded_total "))
                .anyMatch(line -> line.startsWith("jvm_info{") && line.contains("version="));
    }
}
