package io.quorate.benchmark.survey;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.apache.ApacheServer;
import io.quorate.benchmark.ensemble.CpuClock;
import io.quorate.benchmark.load.Endpoint;
import io.quorate.benchmark.survey.Feature.Size;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// One server in this process stands in for both products.
@Timeout(120)
final class SurveyTest {
    private static final Size ONE = new Size(1, "bytes");

    @TempDir
    private Path directory;

    private ApacheServer server;

    @BeforeEach
    void start() {
        server = new ApacheServer(directory);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private Target target(Product product) throws IOException {
        String port = server.address().replaceAll(".*:", "");
        var settings = new Properties();
        settings.setProperty("clientPort", port);
        var clients = Endpoint.plain(new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(port)));
        return new Target(product, clients, directory, settings, new CpuClock(List.of()));
    }

    private Finding measure(Feature feature) throws IOException {
        return Survey.measure(
                feature,
                target(new Product.Quorate(directory)),
                target(new Product.ZooKeeper(directory, null)),
                new Survey.Options(1, Duration.ofNanos(1), Duration.ZERO, 2));
    }

    @Test
    void aWrongReplyFailsTheFeatureAndLeavesNoZnode() throws IOException {
        Finding finding = measure(new Feature(
                "wrong",
                ONE,
                f -> f.repeat(
                        new Request.Watchable(OpCode.EXISTS, f.znode(f.size), false),
                        Response.StatOnly.class,
                        reply -> reply.stat().dataLength() == 1)));

        assertThat(finding)
                .isInstanceOfSatisfying(
                        Finding.Failed.class,
                        failed -> assertThat(failed.reason()).startsWith("Quorate at size 10: wrong result"));
        try (var session = new Session(target(new Product.Quorate(directory)).clients(), 1)) {
            assertThat(session.call(new Request.Watchable(OpCode.GET_CHILDREN, "/", false)))
                    .isEqualTo(new Response.Names(List.of("zookeeper")));
        }
    }

    @Test
    void anErrorInAMultiFailsTheFeature() throws IOException {
        Finding finding = measure(new Feature(
                "missing",
                ONE,
                f -> f.repeat(
                        new Request.Multi(OpCode.MULTI, List.of(new Request.Check("/missing", 0))),
                        Response.Multi.class,
                        _ -> true)));

        assertThat(finding)
                .isInstanceOfSatisfying(
                        Finding.Failed.class,
                        failed -> assertThat(failed.reason()).contains("NO_NODE"));
    }

    @Test
    void anUnmeasuredPartDoesNotCount() throws Exception {
        var clock = new AtomicLong();
        try (var fixture = new Fixture(target(new Product.Quorate(directory)), clock::get, 1, 1)) {
            clock.addAndGet(3);
            fixture.unmeasured(() -> clock.addAndGet(100));

            assertThat(fixture.nanos()).isEqualTo(3);
        }
    }
}
