package io.quorate.transport.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ErrorCode;
import io.quorate.model.EventType;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.ConnectResponse;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.Event;
import io.quorate.transport.Mailbox;
import io.quorate.transport.RawClient;
import io.quorate.transport.SocketLoops;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The test plays the replica, and controls the clock.
final class ResponseDispatcherTest {
    private static final int REQUESTS_PER_CLIENT = 20;

    private final Mailbox mailbox = new Mailbox();
    private final SocketLoops loops = new SocketLoops(1);
    private final ClientListener listener =
            new ClientListener(loops, TransportSettings.defaults(), mailbox, (_, _) -> null);
    private final List<RawClient> clients = new ArrayList<>();
    private ConnectionId first = new ConnectionId(0);
    private int port;

    /// Read before any message is sent, so that no delay has expired at this time.
    private long now;

    @BeforeEach
    void start() throws Exception {
        port = listener.start(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        first = connectAndSendRequests();
        now = System.nanoTime();
    }

    @AfterEach
    void close() throws Exception {
        for (RawClient client : clients) {
            client.close();
        }
        listener.close();
        loops.close();
    }

    @Test
    void repliesAreNotDelayedUnderLightLoad() throws Exception {
        answer(1);
        assertThat(listener.wakeAtNanos()).isEqualTo(Long.MAX_VALUE);
        assertThat(nextXid()).isEqualTo(1);
    }

    @Test
    void repliesAreDelayedUnderLoadIfMoreArePending() throws Exception {
        createLoad();
        answer(1);
        answer(2);
        long end = listener.wakeAtNanos();
        assertThat(end).isGreaterThan(now).isLessThan(Long.MAX_VALUE);
        listener.flush(end);
        assertThat(listener.wakeAtNanos()).isEqualTo(Long.MAX_VALUE);
        assertThat(nextXid()).isEqualTo(1);
        assertThat(nextXid()).isEqualTo(2);
    }

    @Test
    void theLastPendingReplyIsNotDelayed() throws Exception {
        createLoad();
        for (int xid = 1; xid <= REQUESTS_PER_CLIENT; xid++) {
            answer(xid);
        }
        assertThat(listener.wakeAtNanos()).isEqualTo(Long.MAX_VALUE);
        assertThat(nextXid()).isEqualTo(1);
    }

    @Test
    void aNotificationFlushesEarlierReplies() throws Exception {
        createLoad();
        answer(1);
        listener.send(first, new ServerMessage.Notification(EventType.DELETED, "/a", new Zxid(5)));
        listener.flush(now);
        assertThat(listener.wakeAtNanos()).isEqualTo(Long.MAX_VALUE);
        assertThat(nextXid()).isEqualTo(1);
        assertThat(nextXid()).isEqualTo(ClientCodec.NOTIFICATION_XID);
    }

    private void createLoad() throws Exception {
        for (int asked = REQUESTS_PER_CLIENT;
                asked < ResponseDispatcher.MANY_REQUESTS + REQUESTS_PER_CLIENT;
                asked += REQUESTS_PER_CLIENT) {
            ConnectionId _ = connectAndSendRequests();
        }
    }

    /// Connects another client, which sends several requests that stay unanswered.
    private ConnectionId connectAndSendRequests() throws IOException, InterruptedException {
        RawClient client = new RawClient(port);
        clients.add(client);
        client.send(RawClient.handshake());
        ConnectionId connection = mailbox.next(Event.ClientHandshake.class).connection();
        listener.send(
                connection,
                new ServerMessage.Handshake(
                        new ConnectResponse(30_000, new SessionId(0x100), new byte[16], true, false)));
        listener.flush();
        client.readFrame();
        for (int xid = 1; xid <= REQUESTS_PER_CLIENT; xid++) {
            client.send(RawClient.request(xid, new Request.Bare(OpCode.PING)));
            Event.ClientRequest _ = mailbox.next(Event.ClientRequest.class);
        }
        return connection;
    }

    private void answer(int xid) {
        listener.send(first, new ServerMessage.Reply(xid, new Zxid(1), ErrorCode.OK, new Response.Empty()));
        listener.flush(now);
    }

    private int nextXid() throws IOException {
        return ClientCodec.readReply(clients.getFirst().readFrame()).xid();
    }
}
