package io.quorate.transport;

import io.quorate.Loopback;
import io.quorate.metrics.Total;
import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ConnectResponse;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.Event;
import io.quorate.transport.clients.ClientListener;
import io.quorate.transport.clients.FourLetterWords;
import io.quorate.transport.clients.TransportSettings;
import io.quorate.transport.tls.Encryption;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;

/// A client port for which the test plays the replica, and the clients that are connected to it.
public abstract class ClientPortFixture {
    protected static final Request PING = new Request.Bare(OpCode.PING);
    protected static final ServerMessage SESSION =
            new ServerMessage.Handshake(new ConnectResponse(30_000, new SessionId(0x100), new byte[16], true, false));

    protected final Mailbox mailbox = new Mailbox();
    protected final SocketLoops loops = new SocketLoops(1);
    private final List<RawClient> clients = new ArrayList<>();

    @SuppressWarnings("NullAway.Init")
    protected ClientListener listener;

    protected int port;

    protected void start(TransportSettings settings) {
        start(settings, mailbox, (_, _) -> null);
    }

    protected void start(TransportSettings settings, Inbox inbox, FourLetterWords words) {
        listener = new ClientListener(loops, settings, Encryption.NONE, inbox, words);
        port = listener.defaultPort().open(Loopback.ANY_PORT);
    }

    @AfterEach
    protected void closeAll() throws IOException {
        for (RawClient client : clients) {
            client.close();
        }
        listener.close();
        loops.close();
    }

    /// Connects a client, which is closed after the test.
    protected RawClient connect() throws IOException {
        RawClient client = new RawClient(port);
        clients.add(client);
        return client;
    }

    /// Completes the handshake of a new session.
    protected ConnectionId open(RawClient client) throws IOException, InterruptedException {
        client.send(RawClient.handshake());
        ConnectionId connection = mailbox.next(Event.ClientHandshake.class).connection();
        send(connection, SESSION);
        client.readFrame();
        return connection;
    }

    protected void send(ConnectionId connection, ServerMessage message) {
        listener.send(connection, message);
        listener.flush();
    }

    protected static ServerMessage pong(int xid) {
        return new ServerMessage.Reply(xid, new Zxid(1), ErrorCode.OK, new Response.Empty());
    }

    protected long counter(String name) {
        return ((Total) Objects.requireNonNull(listener.table().counters().get(name))).value();
    }
}
