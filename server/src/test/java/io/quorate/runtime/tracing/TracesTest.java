package io.quorate.runtime.tracing;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.Span;
import io.quorate.metrics.Measurements;
import io.quorate.metrics.TxnTimes;
import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.transport.clients.statistics.SlowRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The collector is a small HTTP server that decodes OTLP.
@Timeout(60)
final class TracesTest {
    private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);
    private static final Zxid ZXID = new Zxid(0x2a);

    private final BlockingQueue<ExportTraceServiceRequest> heard = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> authorizations = new LinkedBlockingQueue<>();
    private final TxnTimes times = new Measurements().txnTimes();
    private HttpServer collector;

    @BeforeEach
    void listen() throws IOException {
        collector = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        collector.createContext("/v1/traces", exchange -> {
            authorizations.addAll(exchange.getRequestHeaders().getOrDefault("Authorization", List.of()));
            heard.add(ExportTraceServiceRequest.parseFrom(exchange.getRequestBody()));
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        collector.start();
    }

    @AfterEach
    void stopListening() {
        collector.stop(0);
    }

    private Traces traces() {
        return new Traces(
                URI.create("http://127.0.0.1:" + collector.getAddress().getPort() + "/v1/traces"),
                new ServerId(3),
                times);
    }

    private static SlowRequest slow(Request request, long arrivedNanos) {
        long now = System.nanoTime();
        return new SlowRequest(
                request,
                new SessionId(0x1000),
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 50_000),
                ZXID,
                arrivedNanos,
                now,
                now + 5 * MILLI);
    }

    /// The spans of one trace. The periodic export may split them into several requests; the root span comes last.
    private Map<String, Span> spans() throws InterruptedException {
        List<Span> spans = new ArrayList<>();
        while (spans.stream().noneMatch(span -> span.getParentSpanId().isEmpty())) {
            spans.addAll(heard.take().getResourceSpans(0).getScopeSpans(0).getSpansList());
        }
        return spans.stream().collect(Collectors.toMap(Span::getName, Function.identity()));
    }

    private static Span named(String name, Map<String, Span> spans) {
        return Objects.requireNonNull(spans.get(name), name);
    }

    private static long nanos(Span span) {
        return span.getEndTimeUnixNano() - span.getStartTimeUnixNano();
    }

    @Test
    void slowWriteHasASpanPerStage() throws Exception {
        long arrived = System.nanoTime() - 1500 * MILLI;
        try (Traces traces = traces()) {
            List.of(TxnTimes.Stage.values()).forEach(stage -> times.reached(stage, ZXID.value()));
            traces.accept(slow(new Request.SetData("/app", new byte[1], 1), arrived));
        }

        Map<String, Span> spans = spans();
        assertThat(spans).containsOnlyKeys("set_data", "waiting", "log flush", "quorum", "reply");
        Span whole = named("set_data", spans);
        assertThat(spans.values()).filteredOn(span -> !span.equals(whole)).allSatisfy(part -> {
            assertThat(part.getTraceId()).isEqualTo(whole.getTraceId());
            assertThat(part.getParentSpanId()).isEqualTo(whole.getSpanId());
            assertThat(nanos(part)).isBetween(0L, nanos(whole));
        });
        assertThat(nanos(named("waiting", spans))).isGreaterThanOrEqualTo(1500 * MILLI);
        assertThat(nanos(named("reply", spans))).isEqualTo(5 * MILLI);
        assertThat(whole.getAttributesList().stream()
                        .collect(Collectors.toMap(
                                KeyValue::getKey,
                                attribute -> attribute.getValue().getStringValue())))
                .containsEntry("zookeeper.operation", "set_data")
                .containsEntry("zookeeper.path", "/app")
                .containsEntry("zookeeper.session", "0x1000")
                .containsEntry("zookeeper.zxid", "0x2a")
                .containsEntry("client.address", "127.0.0.1");
    }

    @Test
    void slowReadHasNoLogOrQuorumSpan() throws Exception {
        try (Traces traces = traces()) {
            List.of(TxnTimes.Stage.values()).forEach(stage -> times.reached(stage, ZXID.value()));
            traces.accept(slow(new Request.Watchable(OpCode.GET_DATA, "/app", false), System.nanoTime()));
        }
        assertThat(spans()).containsOnlyKeys("get_data", "waiting", "reply");
    }

    @Test
    void userAndPasswordOfTheEndpointAreSentAsBasicAuthentication() throws Exception {
        int port = collector.getAddress().getPort();
        URI endpoint = URI.create("http://ada:p%40ss+1@127.0.0.1:" + port + "/v1/traces");
        try (Traces traces = new Traces(endpoint, new ServerId(3), times)) {
            traces.accept(slow(new Request.Bare(OpCode.WHO_AM_I), System.nanoTime()));
        }
        assertThat(spans()).containsKey("who_am_i");
        // ada:p@ss+1
        assertThat(authorizations).containsOnly("Basic YWRhOnBAc3MrMQ==");
    }

    @Test
    void aLongPathIsShortened() throws Exception {
        String path = "/" + "a".repeat(1_000_000);
        try (Traces traces = traces()) {
            traces.accept(slow(new Request.Watchable(OpCode.GET_DATA, path, false), System.nanoTime()));
        }
        assertThat(named("get_data", spans()).getAttributesList())
                .extracting(attribute -> attribute.getValue().getStringValue())
                .contains(path.substring(0, 1024) + "...");
    }

    @Test
    void unreachableCollectorDoesNotBlock() throws Exception {
        try (Traces traces = traces()) {
            collector.stop(0);
            for (int i = 0; i < 100_000; i++) {
                traces.accept(slow(new Request.Bare(OpCode.WHO_AM_I), System.nanoTime()));
            }
        }
        assertThat(heard).isEmpty();
    }
}
