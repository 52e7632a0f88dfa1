package io.quorate.benchmark.load;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quorate.harness.Eventually;
import io.quorate.model.ErrorCode;
import io.quorate.model.Stat;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// One write meets a fault, and later replies come from a new epoch.
@Timeout(120)
final class RetryingWritersTest {
    private static final int IN_FLIGHT = 4;

    private final AtomicBoolean faultIsDue = new AtomicBoolean();
    private final AtomicInteger epoch = new AtomicInteger(1);
    private final AtomicInteger version = new AtomicInteger();

    private boolean takeFault() {
        boolean due = faultIsDue.getAndSet(false);
        epoch.addAndGet(due ? 1 : 0);
        return due;
    }

    private RetryingWriters.Result measure(RetryingWriters writers) throws IOException {
        try (writers) {
            writers.beginMeasurement();
            assertThat(writers.hasSeenNewLeader()).isFalse();
            faultIsDue.set(true);
            Eventually.holds("a reply of the next epoch", writers::hasSeenNewLeader);
            return writers.finish();
        }
    }

    private ServerMessage.Reply applied(int xid) {
        var stat = new Stat(1, 1, 0, 0, version.incrementAndGet(), 0, 0, 0, 0, 0, 1);
        return new ServerMessage.Reply(xid, Zxid.of(epoch.get(), xid), ErrorCode.OK, new Response.StatOnly(stat));
    }

    private RetryingWriters.Result measureSession(ScriptedServer.Answers fault) throws IOException {
        ScriptedServer.Answers answers = (number, xid, request) -> {
            if (!(request instanceof Request.SetData)) {
                return ScriptedServer.correctReply(xid, request);
            }
            return takeFault() ? fault.answer(number, xid, request) : applied(xid);
        };
        try (var server = ScriptedServer.start(answers)) {
            return measure(RetryingWriters.ofZooKeeper(List.of(server.address()), 1, IN_FLIGHT));
        }
    }

    @Test
    void aSessionThatIsKeptNoticesNothing() throws Exception {
        RetryingWriters.Result result = measureSession((_, xid, _) -> applied(xid));
        assertThat(result.cutOff()).isZero();
        assertThat(result.failed()).isZero();
        assertThat(result.errors()).isEmpty();
    }

    @Test
    void aDisconnectFailsTheWritesInFlightAndTheirTimeIncludesTheRetry() throws Exception {
        RetryingWriters.Result result = measureSession((_, _, _) -> null);
        assertThat(result.cutOff()).isOne();
        assertThat(result.failed()).isEqualTo(IN_FLIGHT);
        assertThat(result.longestNanos()).isGreaterThanOrEqualTo(RetryingWriters.RETRY_PAUSE.toNanos());
        assertThat(result.errors()).isEmpty();
    }

    @Test
    void anErrorReplyFailsOneWrite() throws Exception {
        RetryingWriters.Result result = measureSession(
                (_, xid, _) -> new ServerMessage.Reply(xid, Zxid.ZERO, ErrorCode.SESSION_MOVED, new Response.Empty()));
        assertThat(result.cutOff()).isZero();
        assertThat(result.failed()).isOne();
    }

    @Test
    void aWriteThatHappensTwiceIsAnError() throws Exception {
        RetryingWriters.Result result = measureSession((_, xid, _) -> {
            version.incrementAndGet();
            return applied(xid);
        });
        assertThat(result.errors()).containsOnlyKeys("a write was lost or applied twice");
    }

    /// @param status of the reply to the write that meets the fault; 0 closes the connection instead
    private RetryingWriters.Result measureEtcd(int status) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/v3/kv/put", exchange -> reply(exchange, takeFault() ? status : 200));
        server.start();
        try (var gateway = new EtcdGateway()) {
            List<Endpoint> members = List.of(Endpoint.plain(server.getAddress()));
            return measure(RetryingWriters.ofEtcd(gateway, members, 1, IN_FLIGHT, Duration.ofMinutes(1)));
        } finally {
            server.stop(0);
        }
    }

    private void reply(HttpExchange exchange, int status) throws IOException {
        try (exchange) {
            exchange.getRequestBody().readAllBytes();
            if (status != 0) {
                byte[] body = ("{\"header\":{\"raft_term\":\"" + epoch + "\"}}").getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(status, body.length);
                exchange.getResponseBody().write(body);
            }
        }
    }

    @Test
    void anErrorOfEtcdFailsAWriteAndCutsNoClientOff() throws Exception {
        RetryingWriters.Result result = measureEtcd(503);
        assertThat(result.cutOff()).isZero();
        assertThat(result.failed()).isOne();
    }

    @Test
    void aConnectionThatEtcdClosesCutsItsClientOff() throws Exception {
        RetryingWriters.Result result = measureEtcd(0);
        assertThat(result.cutOff()).isOne();
        assertThat(result.failed()).isOne();
    }
}
