package io.quorate.benchmark.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class LoadTest {
    private static final Request GET = new Request.Watchable(OpCode.GET_DATA, "/a", false);

    /// {@link ScriptedServer} replies with the data length, 100 zero bytes and a stat.
    private static Repeated gets(int firstDataByte) {
        byte[] start = {0, 0, 0, 100, (byte) firstDataByte};
        return new Repeated(List.of(new Repeated.Exchange(GET, start, 4 + 100 + 68)));
    }

    private static LoadStats run(ScriptedServer.Answers answers, RequestSource work, int inFlight, long nanos)
            throws IOException {
        try (var server = ScriptedServer.start(answers);
                Load load = Load.connect(List.of(server.address()), 1)) {
            return load.run(List.of(work), inFlight, nanos);
        }
    }

    private static RequestSource times(int count, Request request) {
        return new Script(Collections.nCopies(count, request).iterator());
    }

    @Test
    void everyRequestOfEveryConnectionIsAnsweredAndCounted() throws Exception {
        try (var server = ScriptedServer.start(ScriptedServer.CORRECT);
                Load load = Load.connect(List.of(server.address()), 3)) {
            List<RequestSource> works =
                    Stream.generate(() -> times(1000, GET)).limit(3).toList();
            LoadStats stats = load.run(works, 20, Load.UNTIL_EXHAUSTED);
            assertThat(stats.operations()).isEqualTo(3000);
            assertThat(stats.errors()).isEmpty();
        }
    }

    @Test
    void connectionsAreSpreadOverTheServersInTurn() throws Exception {
        try (var one = ScriptedServer.start(ScriptedServer.CORRECT);
                var other = ScriptedServer.start(ScriptedServer.CORRECT);
                Load _ = Load.connect(List.of(one.address(), other.address()), 5)) {
            assertThat(one.connections()).isEqualTo(3);
            assertThat(other.connections()).isEqualTo(2);
        }
    }

    @Test
    void aRunEndsOnTimeAndAwaitsAllReplies() throws Exception {
        try (var server = ScriptedServer.start(ScriptedServer.CORRECT);
                Load load = Load.connect(List.of(server.address()), 1)) {
            List<RequestSource> endless = List.of(gets(0));
            LoadStats stats = load.run(endless, 7, TimeUnit.MILLISECONDS.toNanos(100));
            assertThat(stats.operations()).isGreaterThanOrEqualTo(7);
            assertThat(stats.errors()).isEmpty();
            // The connections can be reused for other work.
            assertThat(load.run(List.of(times(2, GET)), 1, Load.UNTIL_EXHAUSTED).operations())
                    .isEqualTo(2);
        }
    }

    @Test
    void requestsInFlightStayWithinTheLimit() throws Exception {
        try (var server = ScriptedServer.start(ScriptedServer.CORRECT);
                Load load = Load.connect(List.of(server.address()), 1)) {
            var asked = new int[1];
            RequestSource counting = new RequestSource() {
                private final RequestSource gets = times(50, GET);

                @Override
                public boolean next(int xid, ByteBuffer out) {
                    asked[0]++;
                    assertThat(out.position()).isZero();
                    return gets.next(xid, out);
                }

                @Override
                public boolean accepts(int number, ByteBuffer in, int at, int bytes) {
                    assertThat(number).isEqualTo(asked[0] - 1);
                    return true;
                }
            };
            assertThat(load.run(List.of(counting), 1, Load.UNTIL_EXHAUSTED).operations())
                    .isEqualTo(50);
            assertThat(asked[0]).isEqualTo(51);
        }
    }

    @Test
    void errorsAreCountedSeparately() throws Exception {
        ScriptedServer.Answers answers = (number, xid, request) -> number % 10 == 0
                ? ServerMessage.Reply.failed(xid, new Zxid(1), ErrorCode.NO_NODE)
                : ScriptedServer.correctReply(xid, request);
        LoadStats stats = run(answers, times(100, GET), 5, Load.UNTIL_EXHAUSTED);
        assertThat(stats.operations()).isEqualTo(90);
        assertThat(stats.errors()).isEqualTo(Map.of("NO_NODE (-101)", 10L));
    }

    @Test
    void aReplyWithOtherDataIsAnError() throws Exception {
        LoadStats stats = run(ScriptedServer.CORRECT, gets(1), 1, 1);
        assertThat(stats.operations()).isZero();
        assertThat(stats.errors()).containsOnlyKeys("not an answer to its request");
    }

    @Test
    void aReplyOutOfOrderEndsTheRun() {
        ScriptedServer.Answers answers =
                (number, xid, request) -> ScriptedServer.correctReply(number == 5 ? xid + 1 : xid, request);
        assertThatThrownBy(() -> run(answers, times(10, GET), 3, Load.UNTIL_EXHAUSTED))
                .isInstanceOf(LoadFailure.class)
                .hasMessageContaining("answered xid 6, but xid 5 was next");
    }

    @Test
    void aClosedConnectionFailsTheRun() {
        assertThatThrownBy(() -> run((_, _, _) -> null, times(10, GET), 1, Load.UNTIL_EXHAUSTED))
                .isInstanceOf(LoadFailure.class)
                .hasMessageContaining("closed the connection");
    }

    @Test
    void aServerMayCloseAnIdleConnection() throws Exception {
        // The server closes one connection after three replies, while the other continues.
        try (var patient = ScriptedServer.start(ScriptedServer.CORRECT);
                var closing = ScriptedServer.hangingUpAfter(3);
                Load load = Load.connect(List.of(patient.address(), closing.address()), 2)) {
            LoadStats stats = load.run(List.of(times(5000, GET), times(3, GET)), 1, Load.UNTIL_EXHAUSTED);
            assertThat(stats.operations()).isEqualTo(5003);
        }
    }

    @Test
    void aFixedRateSendsExactlyTheDueRequests() throws Exception {
        try (var server = ScriptedServer.start(ScriptedServer.CORRECT);
                Load load = Load.connect(List.of(server.address()), 4)) {
            List<RequestSource> works =
                    Stream.generate(() -> (RequestSource) gets(0)).limit(4).toList();
            LoadStats stats = load.run(works, 100, 1000, TimeUnit.MILLISECONDS.toNanos(200));
            // Holds on a slow machine too, because overdue requests are still sent.
            assertThat(stats.operations()).isEqualTo(200);
            assertThat(stats.errors()).isEmpty();
        }
    }

    @Test
    void sessionChurnOpensAndClosesSessions() throws Exception {
        try (var server = ScriptedServer.start(ScriptedServer.CORRECT)) {
            LoadStats stats = SessionChurn.run(List.of(server.address()), 3, TimeUnit.MILLISECONDS.toNanos(50));
            assertThat(stats.operations()).isGreaterThanOrEqualTo(3).isEqualTo(server.connections());
        }
    }
}
