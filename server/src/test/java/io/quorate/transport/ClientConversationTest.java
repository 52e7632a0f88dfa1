package io.quorate.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.CapturedLog;
import io.quorate.harness.Eventually;
import io.quorate.model.ErrorCode;
import io.quorate.model.EventType;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Stat;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.ConnectResponse;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.DisconnectReason;
import io.quorate.replica.Event;
import io.quorate.transport.clients.ClientListener;
import io.quorate.transport.clients.TransportSettings;
import io.quorate.transport.clients.statistics.Connections;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The test plays the replica: it receives events and sends messages.
final class ClientConversationTest extends ClientPortFixture {
    private static final Stat STAT = new Stat(1, 1, 0, 0, 0, 0, 0, 0, 0, 0, 1);

    @Test
    void messagesArriveInOrder() throws Exception {
        start(TestLimits.of());
        Session client = session();
        listener.send(client.id, new ServerMessage.Notification(EventType.DELETED, "/a", new Zxid(5)));
        listener.send(client.id, pong(1));
        listener.send(client.id, pong(2));
        listener.flush();
        listener.send(client.id, pong(3));
        listener.flush();
        assertThat(client.readXid()).isEqualTo(-1);
        assertThat(client.readXid()).isEqualTo(1);
        assertThat(client.readXid()).isEqualTo(2);
        assertThat(client.readXid()).isEqualTo(3);
    }

    /// The replica answers credentials at once, also while earlier writes are in flight.
    @Test
    void aReplyThatOvertakesOthersLosesNone() throws Exception {
        start(TestLimits.of());
        Session client = session();
        var delete = new Request.Delete("/a", -1);
        var deleted = new Response.Result(OpCode.DELETE, ErrorCode.OK, new Response.Empty());
        client.submit(1, new Request.Multi(OpCode.MULTI, List.of(delete, delete)));
        client.submit(
                2, new Request.Multi(OpCode.MULTI_READ, List.of(new Request.Watchable(OpCode.GET_DATA, "/a", false))));
        client.submit(-4, new Request.Auth(0, "digest", new byte[1]));

        send(client.id, pong(-4));
        assertThat(client.readXid()).isEqualTo(-4);
        send(
                client.id,
                new ServerMessage.Reply(1, new Zxid(1), ErrorCode.OK, new Response.Multi(List.of(deleted, deleted))));
        send(client.id, pong(2));

        assertThat(client.readXid()).isEqualTo(1);
        assertThat(client.readXid()).isEqualTo(2);
    }

    @Test
    void aFailedDeliveryClosesOnlyItsOwnConnection() throws Exception {
        start(TestLimits.of("slowRequestMillis=1"));
        Session failing = session();
        Session other = session();
        listener.setSlowRequestListener(_ -> {
            throw new IllegalStateException("planted");
        });
        failing.submit(1, PING);
        long submittedNanos = System.nanoTime();
        Eventually.holds("the request is slow", () -> System.nanoTime() - submittedNanos > 1_000_000);

        listener.send(failing.id, pong(1));
        send(other.id, new ServerMessage.Notification(EventType.DELETED, "/a", new Zxid(5)));
        send(other.id, pong(2));

        assertThat(other.readXid()).isEqualTo(ClientCodec.NOTIFICATION_XID);
        assertThat(failing.isClosedSilently()).isTrue();
    }

    @Test
    void oneNotificationReachesAllItsWatchers() throws Exception {
        start(TestLimits.of());
        Session first = session();
        Session second = session();
        var notification = new ServerMessage.Notification(EventType.DATA_CHANGED, "/watched", new Zxid(9));
        listener.send(first.id, notification);
        listener.send(second.id, notification);
        listener.send(second.id, pong(1));
        listener.flush();
        byte[] received = first.readFrame();
        assertThat(second.readFrame()).isEqualTo(received);
        ClientCodec.ReplyFrame frame = ClientCodec.readReply(received);
        assertThat(ClientCodec.readNotification(frame.zxid(), frame.body())).isEqualTo(notification);
        assertThat(second.readXid()).isEqualTo(1);
    }

    @Test
    void closeDeliversAllEarlierMessages() throws Exception {
        start(TestLimits.of());
        Session client = session();
        // The client keeps sending, so the server has unread input when it closes.
        client.submit(1, PING);
        byte[] large = new byte[3 << 20];
        listener.send(client.id, data(1, large));
        listener.closeConnection(client.id, DisconnectReason.CLOSED_BY_CLIENT, "");
        listener.send(client.id, pong(2));
        client.send(RawClient.request(2, PING));
        listener.flush();

        assertThat(client.readFrame()).hasSizeGreaterThan(large.length);
        assertThat(client.isClosedSilently()).isTrue();
        client.close();
        assertThat(mailbox.nextOf(Event.ClientDisconnected.class).connection()).isEqualTo(client.id);
    }

    /// A client that still gets replies does not time out.
    @ParameterizedTest
    @ValueSource(ints = {1, 16})
    void theEndOfServiceDropsABacklog(int megabytes) throws Exception {
        start(TestLimits.of());
        Session client = session();
        for (int xid = 1; xid <= megabytes; xid++) {
            listener.send(client.id, data(xid, new byte[1 << 20]));
        }
        listener.closeConnection(client.id, DisconnectReason.NOT_SERVING, "");
        listener.flush();

        mailbox.nextOf(Event.ClientDisconnected.class);

        assertThatThrownBy(client::readToTheEnd).hasMessageContaining("reset");
    }

    @Test
    void aSilentConnectionIsClosedUnlessALimitHoldsItBack() throws Exception {
        start(TestLimits.perConnection(1));
        var brief = new ServerMessage.Handshake(new ConnectResponse(100, new SessionId(1), new byte[16], true, false));
        RawClient heldBack = connect();
        heldBack.send(RawClient.handshake(), RawClient.request(1, PING), RawClient.request(2, PING));
        send(mailbox.next(Event.ClientHandshake.class).connection(), brief);
        assertThat(nextRequest().xid()).isEqualTo(1);
        RawClient silent = connect();
        silent.send(RawClient.handshake());
        ConnectionId connection = mailbox.next(Event.ClientHandshake.class).connection();

        send(connection, brief);

        assertThat(mailbox.next(Event.ClientDisconnected.class).connection()).isEqualTo(connection);
        assertThat(heldBack.readFrame()).isNotEmpty();
        assertThat(heldBack.isEndedWithin(200)).isFalse();
    }

    @Test
    void aRejectedSessionGetsItsReplyBeforeTheClose() throws Exception {
        start(TestLimits.of());
        RawClient client = connect();
        client.send(RawClient.handshake(), RawClient.request(1, PING));
        ConnectionId connection = mailbox.next(Event.ClientHandshake.class).connection();
        listener.send(connection, new ServerMessage.Handshake(ConnectResponse.rejected(true, false)));
        listener.closeConnection(connection, DisconnectReason.CLOSED_BY_CLIENT, "");
        listener.flush();
        assertThat(ClientCodec.readConnectResponse(client.readFrame()).timeoutMillis())
                .isZero();
        assertThat(client.isClosedSilently()).isTrue();
        client.close();
        // The request after the handshake was not dispatched.
        mailbox.next(Event.ClientDisconnected.class);
    }

    @Test
    void aDisconnectIsReportedOnce() throws Exception {
        start(TestLimits.of());
        Session client = session();
        client.close();
        assertThat(mailbox.next(Event.ClientDisconnected.class).connection()).isEqualTo(client.id);
        listener.send(client.id, pong(1));
        listener.closeConnection(client.id, DisconnectReason.CLOSED_BY_CLIENT, "");
        listener.flush();
        listener.close();
        assertThat(mailbox.nextIfAny()).isNull();
    }

    @Test
    void closingTheListenerReportsEveryConnection() throws Exception {
        start(TestLimits.of());
        RawClient silent = connect();
        Session client = session();
        listener.close();
        assertThat(client.isClosedSilently()).isTrue();
        assertThat(silent.isClosedSilently()).isTrue();
        assertThat(mailbox.next(Event.ClientDisconnected.class).connection()).isEqualTo(client.id);
        assertThat(mailbox.nextIfAny()).isNull();
    }

    // ---- limits

    @Test
    void connectionsPerAddressAreLimited() throws Exception {
        start(TestLimits.of("maxClientCnxns=2"));
        Session first = session();
        session();
        RawClient third = connect();
        assertThat(third.isClosedSilently()).isTrue();
        assertThat(counter("connections_closed_too_many_from_address")).isOne();
        first.close();
        mailbox.next(Event.ClientDisconnected.class);
        session();
    }

    @Test
    void totalConnectionsAreLimited() throws Exception {
        start(TestLimits.of("maxClientCnxns=0", "maxCnxns=1"));
        session();
        RawClient second = connect();
        assertThat(second.isClosedSilently()).isTrue();
    }

    @Test
    void aClientWithoutAHandshakeTimesOut() throws Exception {
        start(TestLimits.of("nio.sessionlessCnxnTimeout=50"));
        RawClient client = connect();
        client.send("rue");
        assertThat(client.isClosedSilently()).isTrue();
        assertThat(mailbox.nextIfAny()).isNull();
    }

    @Test
    void requestsBeyondTheLimitWaitUntilHalfAreAnswered() throws Exception {
        start(TestLimits.perConnection(4));
        Session client = session();
        byte[] requests = new byte[0];
        for (int xid = 1; xid <= 6; xid++) {
            requests = RawClient.concat(requests, RawClient.request(xid, PING));
        }
        client.send(requests);
        for (int xid = 1; xid <= 4; xid++) {
            assertThat(nextRequest().xid()).isEqualTo(xid);
        }
        session();
        send(client.id, pong(1));
        assertThat(client.readFrame()).isNotEmpty();
        assertThat(mailbox.nextIfAny()).isNull();
        send(client.id, pong(2));
        assertThat(nextRequest().xid()).isEqualTo(5);
        assertThat(nextRequest().xid()).isEqualTo(6);
    }

    @Test
    void whenTheServerIsFullEachConnectionStillHasOneRequest() throws Exception {
        start(TestLimits.of("globalOutstandingLimit=1"));
        Session greedy = session();
        Session modest = session();
        greedy.send(RawClient.request(1, PING), RawClient.request(2, PING), RawClient.request(3, PING));
        assertThat(nextRequest().xid()).isEqualTo(1);
        assertThat(nextRequest().xid()).isEqualTo(2);
        modest.send(RawClient.request(1, PING));
        assertThat(nextRequest().connection()).isNotEqualTo(greedy.id);
        send(greedy.id, pong(1));
        send(greedy.id, pong(2));
        assertThat(nextRequest().xid()).isEqualTo(3);
    }

    // ---- throttling

    @Test
    void throttledConnectionsResumeWhenCapacityIsFree() throws Exception {
        start(TestLimits.of("request_throttle_max_requests=2"));
        Session first = session();
        Session second = session();
        Session third = session();
        first.submit(1, PING);
        second.submit(2, PING);
        third.send(RawClient.request(3, PING));
        awaitWaits(1);
        assertThat(mailbox.nextIfAny()).isNull();
        send(first.id, pong(1));
        assertThat(nextRequest().xid()).isEqualTo(3);
        // A disconnect also frees capacity.
        first.send(RawClient.request(4, PING));
        awaitWaits(2);
        second.close();
        assertThat(mailbox.nextOf(Event.ClientDisconnected.class).connection()).isEqualTo(second.id);
        assertThat(nextRequest().xid()).isEqualTo(4);
    }

    @Test
    void requestsThatWaitTooLongAreThrottledExceptPings() throws Exception {
        start(TestLimits.of("request_throttle_max_requests=1", "throttled_op_wait_time=1"));
        Session first = session();
        Session second = session();
        Session third = session();
        first.submit(1, PING);
        second.send(RawClient.request(2, new Request.Watchable(OpCode.EXISTS, "/a", false)));
        awaitWaits(1);
        third.send(RawClient.request(3, PING));
        awaitWaits(2);
        assertThat(mailbox.nextIfAny(20)).isNull();
        try (CapturedLog log = new CapturedLog(ClientListener.class.getName())) {
            send(first.id, pong(1));
            assertThat(nextRequest().request()).isEqualTo(new Request.Throttled(OpCode.EXISTS));
            assertThat(log.lines()).singleElement().asString().contains("[WARN]", "throttled_op_wait_time (1 ms)");
        }
        send(second.id, pong(2));
        assertThat(nextRequest().request()).isEqualTo(PING);
        assertThat(counter("throttled_ops")).isEqualTo(1);
    }

    @Test
    void largeRequestsWaitUntilThereIsRoomForThem() throws Exception {
        start(TestLimits.of(new TransportSettings.Memory(1 << 20, 300_000)));
        Session first = session();
        Session second = session();
        Request large = new Request.SetData("/a", new byte[200_000], -1);
        first.submit(1, large);
        second.send(Arrays.copyOf(RawClient.request(2, large), 1000));
        awaitWaits(1);
        second.send(Arrays.copyOfRange(RawClient.request(2, large), 1000, 200_030));
        assertThat(mailbox.nextIfAny(20)).isNull();
        send(first.id, pong(1));
        assertThat(nextRequest().xid()).isEqualTo(2);
    }

    @Test
    void queuedLargeRequestsKeepTheirReservationAfterADisconnect() throws Exception {
        start(TestLimits.of(new TransportSettings.Memory(1 << 20, 300_000)));
        var taken = new CompletableFuture<Boolean>();
        mailbox.holdUntil(taken);
        byte[] large = RawClient.request(1, new Request.SetData("/a", new byte[200_000], -1));
        Session first = session();
        first.send(large);
        nextRequest();
        first.close();
        mailbox.nextOf(Event.ClientDisconnected.class);
        Session second = session();
        second.send(large);
        assertThat(mailbox.nextIfAny(200)).isNull();
        taken.complete(true);
        nextRequest();
    }

    @Test
    void largeRequestsBeyondTheOperatorsLimitAreClosed() throws Exception {
        start(TestLimits.of("largeRequestThreshold=1000", "largeRequestMaxBytes=3000"));
        Session first = session();
        Session second = session();
        first.submit(1, new Request.SetData("/a", new byte[2000], -1));
        second.submit(2, new Request.SetData("/a", new byte[500], -1));
        second.send(RawClient.request(3, new Request.SetData("/a", new byte[2000], -1)));
        assertThat(second.isClosedSilently()).isTrue();
        assertThat(counter("connections_closed_too_large_requests")).isOne();
        mailbox.nextOf(Event.ClientDisconnected.class);
        send(first.id, pong(1));
        first.readFrame();
        first.submit(4, new Request.SetData("/a", new byte[2000], -1));
    }

    @Test
    void aHandshakeWithoutTokensIsRejected() throws Exception {
        start(TestLimits.of("connection_throttle_tokens=1", "connection_throttle_fill_time=2000000000"));
        RawClient second = connect();
        session();
        second.send(RawClient.handshake());
        assertThat(second.isClosedSilently()).isTrue();
        assertThat(mailbox.nextIfAny()).isNull();
        assertThat(counter("connections_closed_too_many_handshakes")).isOne();
        assertThat(counter("connection_request_count")).isEqualTo(2);
    }

    @Test
    void largerRepliesAllowFewerRequestsInFlight() throws Exception {
        start(TestLimits.of());
        Session client = session();
        client.submit(1, PING);
        send(client.id, data(1, new byte[5 << 20]));
        client.readFrame();
        client.send(RawClient.request(2, PING), RawClient.request(3, PING));
        assertThat(nextRequest().xid()).isEqualTo(2);
        assertThat(mailbox.nextIfAny(20)).isNull();
        send(client.id, pong(2));
        assertThat(nextRequest().xid()).isEqualTo(3);
    }

    // ---- statistics

    @Test
    void tableShowsTheTraffic() throws Exception {
        start(TestLimits.of());
        Session client = session();
        client.submit(11, PING);
        client.submit(12, new Request.Watchable(OpCode.EXISTS, "/a", false));
        send(client.id, pong(11));
        client.readFrame();

        Connections table = listener.table();
        Connections.Row row = table.rows().getFirst();
        assertThat(table.rows()).hasSize(1);
        assertThat(row.session()).isEqualTo(new SessionId(0x100));
        assertThat(row.timeoutMillis()).isEqualTo(30_000);
        assertThat(row.received()).isEqualTo(3);
        assertThat(row.sent()).isEqualTo(2);
        assertThat(row.outstanding()).isEqualTo(1);
        assertThat(row.lastOp()).isEqualTo(OpCode.EXISTS);
        assertThat(row.lastXid()).isEqualTo(12);
        assertThat(row.lastZxid()).isEqualTo(new Zxid(1));
        assertThat(row.latency().averageMillis()).isPositive();
        assertThat(table)
                .extracting(Connections::received, Connections::sent, Connections::outstanding)
                .containsExactly(3L, 2L, 1);

        listener.resetTotals();
        listener.resetConnections();
        assertThat(listener.table().received()).isZero();
        assertThat(listener.table().rows().getFirst().received()).isZero();
        assertThat(listener.table().rows().getFirst().outstanding()).isEqualTo(1);
    }

    private void awaitWaits(int count) {
        Eventually.holds("requests have to wait", () -> counter("request_throttle_wait_count") >= count);
    }

    private static ServerMessage data(int xid, byte[] data) {
        return new ServerMessage.Reply(xid, new Zxid(1), ErrorCode.OK, new Response.Data(data, STAT));
    }
}
