package io.quorate.test.server;

import io.quorate.admin.Connections;
import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.MalformedException;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.Event;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/// The server side of one client connection.
///
/// The session stays alive as long as the connection is open, even if the client gets no CPU time to send
/// pings: this class sends pings to the server on the client's behalf.
final class ClientConnection implements EnsembleThread.SocketHandler {
    private enum Phase {
        /// Waiting for the connect request.
        AWAITING_REQUEST,
        /// Waiting for the server's connect response.
        AWAITING_RESPONSE,
        OPEN,
        /// Further input is discarded.
        CLOSING
    }

    /// At this limit, the connection stops reading from the socket.
    private static final int MAX_OUTSTANDING = 1000;

    /// While the server holds its clients, the connection stops reading after this many bytes without a reply.
    private static final long MAX_HELD_BYTES = 8 << 20;

    /// The connection is closed if the client leaves more bytes than this unread.
    private static final long MAX_UNREAD_BYTES = 64 << 20;

    /// How long a client has to read the last replies and close its side of the connection.
    private static final long LINGER_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ConnectionId id;
    private final InProcessServer server;
    private final ClientSocket socket;
    private final SelectionKey key;
    private final InetSocketAddress remote;
    private final long acceptedMillis;
    private final Timeline timeline;
    private final Faults faults;

    private Phase phase = Phase.AWAITING_REQUEST;
    private SessionId session = SessionId.NONE;
    private int timeoutMillis;
    private boolean writeScheduled;
    private int outstanding;
    private long bytesSinceReply;
    private long received;
    private long sent;

    /// One entry per ping in flight: true if the ping was sent on the client's behalf.
    private final ArrayDeque<Boolean> pings = new ArrayDeque<>();

    /// The xids of the writes in flight.
    private final Set<Integer> writes = new HashSet<>();

    /// The xids of the requests in flight whose replies will be lost.
    private final Set<Integer> repliesToLose = new HashSet<>();

    private final DelayLine requests;
    private final DelayLine replies;
    private final SplittableRandom random;

    /// Whether the last reply is queued, so that the output is shut down once it is written.
    private boolean lastReplyQueued;

    ClientConnection(
            ConnectionId id,
            InProcessServer server,
            ClientSocket socket,
            Selector selector,
            Timeline timeline,
            Faults faults)
            throws IOException {
        this.id = id;
        this.server = server;
        this.socket = socket;
        this.timeline = timeline;
        this.faults = faults;
        remote = socket.remote();
        acceptedMillis = timeline.wallMillis();
        requests = new DelayLine(timeline);
        replies = new DelayLine(timeline);
        random = faults.splitRandom();
        key = socket.register(selector, this);
        updateInterestOps();
    }

    SessionId session() {
        return session;
    }

    /// Whether the connection has an established session.
    boolean isOpen() {
        return phase == Phase.OPEN;
    }

    /// Whether all requests are answered, and the replies are passed to the socket.
    boolean isIdle() {
        return (outstanding == 0 || phase == Phase.CLOSING) && replies.isEmpty() && !writeScheduled;
    }

    Connections.Row row() {
        return new Connections.Row(
                remote,
                session,
                timeoutMillis,
                canAcceptRequests(),
                outstanding,
                received,
                sent,
                acceptedMillis,
                timeline.wallMillis() + timeoutMillis,
                null,
                0,
                Zxid.ZERO,
                0,
                0,
                new Connections.Latency(0, 0, 0),
                socket.isEncrypted());
    }

    // ---- the socket

    @Override
    public void onReady() {
        try {
            if (key.isValid() && key.isWritable()) {
                write();
            }
            if (key.isValid() && key.isReadable()) {
                read();
            }
        } catch (IOException ignored) {
            // The client has disconnected.
            drop();
        }
    }

    private void updateInterestOps() {
        if (key.isValid()) {
            boolean reads = phase == Phase.CLOSING || canAcceptRequests();
            int operations =
                    (reads ? SelectionKey.OP_READ : 0) | (socket.unwrittenBytes() == 0 ? 0 : SelectionKey.OP_WRITE);
            key.interestOps(faults.isCut() ? 0 : operations);
        }
    }

    /// Called after the network is cut or healed.
    void onFaultsChanged() {
        if (!faults.isCut()) {
            requests.flush();
            replies.flush();
        }
        scheduleWrite();
        updateInterestOps();
        if (phase == Phase.OPEN && !faults.isCut()) {
            ping(true);
        }
    }

    /// Closes the connection immediately. The session can be resumed on another connection.
    void drop() {
        if (socket.isOpen()) {
            boolean handshakeForwarded = phase != Phase.AWAITING_REQUEST;
            phase = Phase.CLOSING;
            socket.close();
            requests.discard();
            replies.discard();
            server.clients().remove(id);
            if (handshakeForwarded) {
                server.post(new Event.ClientDisconnected(id));
            }
        }
    }

    // ---- requests

    private void read() throws IOException {
        if (!socket.read()) {
            drop();
        } else if (phase == Phase.CLOSING) {
            socket.in().limit(0);
        } else {
            handleInput();
        }
    }

    private boolean canAcceptRequests() {
        return (phase == Phase.AWAITING_REQUEST || phase == Phase.OPEN)
                && socket.unwrittenBytes() == 0
                && outstanding < MAX_OUTSTANDING
                && (bytesSinceReply < MAX_HELD_BYTES || !server.isHolding());
    }

    private void handleInput() {
        boolean more = true;
        while (more && canAcceptRequests()) {
            more = handleNextFrame(socket.in());
        }
        updateInterestOps();
    }

    /// Handles the next frame. Returns false if the buffer does not hold a complete frame.
    private boolean handleNextFrame(ByteBuffer in) {
        if (in.remaining() < Integer.BYTES) {
            return false;
        }
        int length = in.getInt(in.position());
        if (phase == Phase.AWAITING_REQUEST && TestServerStats.isFourLetterWord(length)) {
            answerFourLetterWord();
            return false;
        }
        if (length < 0 || length > server.config().clients().maxFrameBytes()) {
            drop();
            return false;
        }
        if (in.remaining() < Integer.BYTES + length) {
            return false;
        }
        byte[] frame = new byte[in.getInt()];
        in.get(frame);
        try {
            handleInput(frame);
        } catch (MalformedException ignored) {
            drop();
        }
        return true;
    }

    private void answerFourLetterWord() {
        byte[] letters = new byte[Integer.BYTES];
        socket.in().get(letters);
        String answer = TestServerStats.answer(server, new String(letters, StandardCharsets.US_ASCII));
        if (answer == null) {
            drop();
            return;
        }
        afterReplyDelay(() -> add(ByteBuffer.wrap(answer.getBytes(StandardCharsets.UTF_8))));
        closeAfterReplies();
    }

    private void handleInput(byte[] frame) {
        if (phase == Phase.AWAITING_REQUEST) {
            var handshake = ClientCodec.readConnectRequest(frame);
            phase = Phase.AWAITING_RESPONSE;
            server.post(new Event.ClientHandshake(id, handshake, ReservedPort.HOST, socket.subject()));
            return;
        }
        ClientCodec.RequestFrame decoded = ClientCodec.readRequest(frame);
        OpCode op = decoded.request().op();
        received++;
        bytesSinceReply += frame.length;
        if (op == OpCode.PING) {
            // The number of pings depends on timing, so pings must not consume random numbers.
            ping(false);
            return;
        }
        Faults.RequestFaults injected = faults.drawRequestFaults(random);
        if (injected.losesReply()) {
            repliesToLose.add(decoded.xid());
        }
        if (op.kind() == OpCode.Kind.WRITE && op != OpCode.CLOSE_SESSION) {
            writes.add(decoded.xid());
        }
        outstanding++;
        var event = new Event.ClientRequest(id, decoded.xid(), decoded.request());
        requests.after(injected.delayNanos(), injected.isLost() ? this::drop : () -> server.post(event));
    }

    private void ping(boolean onBehalfOfClient) {
        pings.add(onBehalfOfClient);
        outstanding++;
        server.post(new Event.ClientRequest(id, ClientCodec.PING_XID, new Request.Bare(OpCode.PING)));
    }

    private void keepAlive() {
        server.schedule(TimeUnit.MILLISECONDS.toNanos(timeoutMillis) / 3, () -> {
            if (phase == Phase.OPEN) {
                if (!faults.isCut()) {
                    ping(true);
                }
                keepAlive();
            }
        });
    }

    // ---- replies and watch events

    void send(ServerMessage message) {
        if (phase == Phase.CLOSING) {
            return;
        }
        if (message instanceof ServerMessage.Handshake(var response)) {
            session = response.session();
            timeoutMillis = response.timeoutMillis();
            phase = Phase.OPEN;
            if (timeoutMillis > 0) {
                keepAlive();
            }
        } else if (message instanceof ServerMessage.Reply reply) {
            outstanding--;
            if (reply.xid() == ClientCodec.PING_XID && Boolean.TRUE.equals(pings.poll())) {
                return;
            }
            bytesSinceReply = 0;
            boolean writeSucceeded = writes.remove(reply.xid()) && reply.error() == ErrorCode.OK;
            if (repliesToLose.remove(reply.xid()) || (writeSucceeded && faults.consumeWriteReplyLoss())) {
                closeAfterReplies();
                return;
            }
        }
        sent++;
        afterReplyDelay(() -> add(frame(message)));
    }

    private void add(ByteBuffer bytes) {
        try {
            socket.add(bytes);
        } catch (IOException ignored) {
            drop();
        }
    }

    /// Closes the connection after the queued replies are sent.
    void closeAfterReplies() {
        phase = Phase.CLOSING;
        afterReplyDelay(() -> lastReplyQueued = true);
    }

    private void afterReplyDelay(Runnable task) {
        replies.after(faults.delayNanos(), () -> {
            task.run();
            scheduleWrite();
        });
    }

    private static ByteBuffer frame(ServerMessage message) {
        JuteWriter jute = new JuteWriter();
        int begin = jute.beginBuffer();
        ClientCodec.writeMessage(message, jute);
        jute.endBuffer(begin);
        return ByteBuffer.wrap(jute.toByteArray());
    }

    /// Schedules one socket write for all messages of the current batch.
    private void scheduleWrite() {
        if (!writeScheduled) {
            writeScheduled = true;
            timeline.schedule(0, () -> {
                writeScheduled = false;
                try {
                    write();
                } catch (IOException ignored) {
                    drop();
                }
            });
        }
    }

    private void write() throws IOException {
        if (faults.isCut() || !socket.isOpen()) {
            return;
        }
        socket.write();
        if (socket.unwrittenBytes() > MAX_UNREAD_BYTES) {
            drop();
        } else if (lastReplyQueued && socket.unwrittenBytes() == 0) {
            lastReplyQueued = false;
            socket.shutdownOutput();
            timeline.schedule(LINGER_NANOS, this::drop);
        }
        // Back-pressure from unwritten replies may have held up requests.
        handleInput();
    }
}
