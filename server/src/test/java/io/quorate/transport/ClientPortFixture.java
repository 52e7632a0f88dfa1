package io.quorate.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Loopback;
import io.quorate.Opened;
import io.quorate.metrics.Total;
import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.ClientOutput;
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
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;

/// A client port for which the test plays the replica, and the clients that are connected to it.
public abstract class ClientPortFixture {
    protected static final Request PING = new Request.Bare(OpCode.PING);
    protected static final ServerMessage SESSION =
            new ServerMessage.Handshake(new ConnectResponse(30_000, new SessionId(0x100), new byte[16], true, false));

    protected final Mailbox mailbox = new Mailbox();

    @AutoClose
    private final Opened opened = new Opened();

    protected final SocketLoops loops = opened.add(new SocketLoops(1));

    @SuppressWarnings("NullAway.Init")
    protected ClientListener listener;

    protected int port;

    protected void start(TransportSettings settings) {
        start(settings, mailbox, (_, _) -> null);
    }

    protected void start(TransportSettings settings, Inbox inbox, FourLetterWords words) {
        listener = opened.add(new ClientListener(loops, settings, Encryption.NONE, inbox, words));
        port = listener.defaultPort().open(Loopback.ANY_PORT);
    }

    /// Connects a client, which is closed after the test.
    protected RawClient connect() throws IOException {
        return opened.add(new RawClient(port));
    }

    /// Connects a client, and completes the handshake of a new session.
    protected Session session() throws IOException, InterruptedException {
        return opened.add(new Session());
    }

    /// A client with a session.
    protected final class Session extends RawClient {
        public final ConnectionId id;

        private Session() throws IOException, InterruptedException {
            super(port);
            send(handshake());
            id = mailbox.next(Event.ClientHandshake.class).connection();
            ClientPortFixture.this.send(id, SESSION);
            readFrame();
        }

        /// Sends a request, which must be the next event for the replica.
        public void submit(int xid, Request request) throws IOException, InterruptedException {
            send(request(xid, request));
            assertThat(nextRequest().xid()).isEqualTo(xid);
        }

        public int readXid() throws IOException {
            return ClientCodec.readReply(readFrame()).xid();
        }
    }

    protected Event.ClientRequest nextRequest() throws InterruptedException {
        return mailbox.next(Event.ClientRequest.class);
    }

    protected void send(ConnectionId connection, ClientOutput message) {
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
