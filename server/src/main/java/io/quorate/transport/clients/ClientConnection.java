package io.quorate.transport.clients;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.Event;
import io.quorate.replica.HangUpReason;
import io.quorate.transport.clients.statistics.CloseReason;
import io.quorate.transport.clients.statistics.ConnectionTable;
import io.quorate.transport.clients.statistics.ConnectionTraffic;
import io.quorate.transport.clients.statistics.SlowRequest;
import io.quorate.transport.tls.Encryption;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// One client. All of it runs on the channel's event loop, except where it says otherwise.
///
/// Bytes that were read but may not be passed on yet (the session is not decided, too much is outstanding, the client
/// does not read its answers) stay here, at most as many as one read brings: the socket is not read from meanwhile.
final class ClientConnection extends ChannelInboundHandlerAdapter {
    /// How far a client has come.
    private enum Phase {
        /// Nothing has been understood yet: a four-letter word or a handshake may come.
        GREETING,
        /// A four-letter word is being answered.
        WORD,
        /// The handshake has been passed on; its answer is awaited.
        ADMISSION,
        OPEN,
        /// The last has been said or the end decided; what still comes in is thrown away.
        CLOSING
    }

    /// After so many requests, it is the others' turn.
    private static final int TURN_REQUESTS = 64;

    private final ClientListener listener;
    private final ConnectionId id;
    private final SocketChannel channel;
    private final InetSocketAddress remote;
    private final long establishedMillis = System.currentTimeMillis();
    private final ConnectionTraffic traffic = new ConnectionTraffic();
    private final ResponseDelivery delivery;
    private final IncomingFrames incoming;
    private final Outbox outbox;
    private final ConnectionLimits limits;

    private Phase phase = Phase.GREETING;
    private boolean handshakePassedOn;

    /// Whether this connection has had its turn of passing on and waits for the next.
    private boolean turnComes;

    /// Whether the outbox holds the last this client hears.
    private boolean leaving;
    /// For the first frame; cancelled as soon as it is there.
    private @Nullable Future<?> deadline;
    private volatile SessionId session = SessionId.NONE;
    private volatile int timeoutMillis;

    /// What has been said here and has not left; belongs to the thread that carries out effects.
    private @Nullable ResponseBatch batch;

    ClientConnection(
            ClientListener listener,
            ConnectionId id,
            SocketChannel channel,
            ResponseDelivery delivery,
            InetSocketAddress remote) {
        this.listener = listener;
        this.id = id;
        this.channel = channel;
        this.delivery = delivery;
        this.remote = remote;
        incoming = new IncomingFrames();
        outbox = new Outbox(channel, listener.waitingOutput());
        limits = new ConnectionLimits(listener.requestThrottle());
    }

    // ---- the side of the thread that carries out effects

    /// For what is said next.
    ResponseBatch openBatch() {
        ResponseBatch open = batch;
        if (open == null) {
            open = new ResponseBatch(this, System.nanoTime());
            batch = open;
            listener.touched(this);
        }
        return open;
    }

    /// Whether answers will come that are not in `batch`, and nothing in it is wanted at once.
    boolean isOwedMoreThan(ResponseBatch batch) {
        return batch.holdsOnlyAnswers()
                && traffic.outstanding() > batch.messages().size();
    }

    ResponseBatch takeBatch() {
        ResponseBatch taken = openBatch();
        batch = null;
        return taken;
    }

    // ---- reading

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        int millis = listener.settings().connections().sessionlessTimeoutMillis();
        deadline = channel.eventLoop()
                .schedule(
                        () -> close(CloseReason.SILENCE, "a complete handshake was expected within " + millis + " ms"),
                        millis,
                        TimeUnit.MILLISECONDS);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (phase == Phase.CLOSING || !(message instanceof ByteBuf bytes)) {
            ReferenceCountUtil.release(message);
            return;
        }
        incoming.add(bytes);
        proceed();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        proceed();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            inputEnded();
        } else if (event instanceof SslHandshakeCompletionEvent handshake && !handshake.isSuccess()) {
            close(CloseReason.BAD_TLS, String.valueOf(handshake.cause()));
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        close(CloseReason.FAILURE, cause.toString());
    }

    /// The client says no more. Whoever asked a four-letter word may still listen; a session needs both directions.
    private void inputEnded() {
        boolean lastWordsUnderWay =
                phase == Phase.WORD || leaving || (phase == Phase.CLOSING && !channel.isOutputShutdown());
        if (!lastWordsUnderWay) {
            shut();
        }
    }

    /// Writes what waits, as far as the client reads, passes on what may be passed on, and reads from the
    /// socket exactly while that may go on. All of it up to one turn's worth: the rest comes after the other
    /// connections' turns.
    void proceed() {
        try {
            advance();
        } catch (RuntimeException | OutOfMemoryError e) {
            // What it was told is incomplete now; the others of the loop are to hear theirs.
            close(CloseReason.FAILURE, e.toString());
        }
    }

    private void advance() {
        if (!turnComes && (write() || passOn())) {
            takeAnotherTurn();
        }
        boolean read = (!turnComes && mayPassOn()) || phase == Phase.CLOSING;
        if (channel.config().isAutoRead() != read) {
            channel.config().setAutoRead(read);
        }
    }

    private void takeAnotherTurn() {
        if (!turnComes) {
            turnComes = true;
            ResponseDelivery.nextRound(channel.eventLoop(), () -> {
                turnComes = false;
                proceed();
            });
        }
    }

    /// Whether there may be more.
    private boolean write() {
        boolean more = outbox.write(delivery.writer());
        if (leaving && outbox.isEmpty()) {
            leaving = false;
            GracefulClose.bid(channel);
        }
        return more;
    }

    /// Whether there may be more.
    private boolean passOn() {
        if (!incoming.tellsLength()) {
            return false;
        }
        int passed = 0;
        delivery.heard().begin();
        try {
            while (passed < TURN_REQUESTS && mayPassOn() && passOnOne()) {
                passed++;
            }
        } finally {
            delivery.heard().passOn(listener.inbox());
        }
        return passed == TURN_REQUESTS;
    }

    private boolean mayPassOn() {
        return (phase == Phase.GREETING || phase == Phase.OPEN)
                && outbox.isEmpty()
                && channel.isWritable()
                && limits.allowsMore(traffic.outstanding());
    }

    /// Whether there was a whole frame.
    private boolean passOnOne() {
        return incoming.tellsLength()
                && (phase == Phase.GREETING
                        ? listener.greeting().read(this, incoming)
                        : listener.requests().read(this, incoming));
    }

    /// A handshake has come: its answer decides how this goes on.
    void awaitAdmission() {
        phase = Phase.ADMISSION;
        handshakePassedOn = true;
        cancelDeadline();
    }

    /// The request is under way from now on.
    void heard(Request request, int xid, int bytes) {
        traffic.heard(request, xid, bytes, delivery.heard().atNanos());
        listener.underWay().incrementAndGet();
        delivery.traffic().heard(bytes);
    }

    /// There may be room; from any thread.
    void wake() {
        onLoop(() -> {
            limits.leaveLine();
            if (phase == Phase.OPEN) {
                proceed();
            } else {
                // Somebody else may have the place.
                listener.requestThrottle().wake();
            }
        });
    }

    private void onLoop(Runnable work) {
        try {
            channel.eventLoop().execute(work);
        } catch (RejectedExecutionException ignored) {
            // The listener was closed meanwhile, and the connection with it.
        }
    }

    // ---- four-letter words

    /// A four-letter word has come, and {@link #sayWord} will be called.
    void awaitWord() {
        phase = Phase.WORD;
        cancelDeadline();
    }

    /// From any thread.
    ///
    /// @param answer null if it is no word
    void sayWord(int letters, @Nullable String answer) {
        onLoop(() -> writeWord(letters, answer));
    }

    private void writeWord(int letters, @Nullable String answer) {
        if (phase != Phase.WORD) {
            return;
        }
        if (answer == null) {
            close(CloseReason.FRAME_LENGTH, "length " + letters + ", which is no four-letter word either");
            return;
        }
        var unused = channel.write(Unpooled.copiedBuffer(answer, StandardCharsets.UTF_8));
        endAfterLastWords();
    }

    // ---- writing

    /// Takes over what a batch says here; it is written when this connection proceeds.
    ///
    /// @param nowNanos since when it counts as answered
    void accept(ResponseBatch delivered, long nowNanos) {
        if (phase == Phase.CLOSING || !channel.isActive()) {
            return;
        }
        for (ServerMessage message : delivered.messages()) {
            if (outbox.isTooFarBehind(listener.settings().memory())) {
                close(CloseReason.SLOW_READER, outbox.waitingBytes() + " bytes wait to be read");
                return;
            }
            long bytes = Outbox.weigh(message);
            outbox.add(message, bytes);
            said(message, bytes, delivered.openedNanos(), nowNanos);
        }
        HangUpReason ending = delivered.ending();
        if (ending != null) {
            remember(CloseReason.of(ending), delivered.detail());
            leave();
        }
        outbox.count();
        listener.requestThrottle().wake();
    }

    private void said(ServerMessage message, long bytes, long saidNanos, long nowNanos) {
        switch (message) {
            case ServerMessage.Handshake(var response) -> {
                session = response.session();
                timeoutMillis = response.timeoutMillis();
                if (phase == Phase.ADMISSION) {
                    phase = Phase.OPEN;
                }
                answered(traffic.last().zxid(), new Response.Empty(), saidNanos, nowNanos);
            }
            case ServerMessage.Reply reply -> {
                limits.answered(traffic.oldestBytes(), bytes);
                countFailure(reply.error());
                answered(reply.zxid(), reply.body(), saidNanos, nowNanos);
            }
            case ServerMessage.Notification ignored -> {
                traffic.said();
                delivery.traffic().said();
            }
        }
    }

    /// Before the request counts as answered. A multi that fails says so in its parts.
    private void countFailure(ErrorCode error) {
        Request request = traffic.oldest();
        if (error != ErrorCode.OK && request != null && request.op().kind() == OpCode.Kind.WRITE) {
            delivery.traffic().failedWrite(request.op());
        }
    }

    private void answered(Zxid zxid, Response answer, long saidNanos, long nowNanos) {
        Request request = traffic.oldest();
        long nanos = traffic.answered(zxid, nowNanos);
        listener.underWay().decrementAndGet();
        if (request != null) {
            delivery.traffic().answered(request.op(), nanos);
            delivery.traffic().reads().count(request, answer);
            if (listener.slowRequests().isSlow(nanos)) {
                listener.slowRequests()
                        .add(new SlowRequest(request, session, remote, zxid, nowNanos - nanos, saidNanos, nowNanos));
            }
        }
    }

    // ---- ending

    private void endAfterLastWords() {
        leave();
        proceed();
    }

    /// What still comes in is thrown away; what has been said is still written.
    private void leave() {
        phase = Phase.CLOSING;
        leaving = true;
        cancelDeadline();
        incoming.forget();
        GracefulClose.prepare(channel);
    }

    /// A failure to close needs no handling: there is nothing left to do, and the channel tells of its end by itself.
    private void shut() {
        var unused = channel.close();
    }

    /// From any thread: an operator wants this connection to end. Its session may go on over another one.
    void disconnect(String detail) {
        onLoop(() -> close(CloseReason.OPERATOR, detail));
    }

    /// From any thread: forgets what it has done so far.
    void resetCounters() {
        onLoop(traffic::reset);
    }

    void close(CloseReason reason, String detail) {
        if (phase != Phase.CLOSING) {
            phase = Phase.CLOSING;
            remember(reason, detail);
        }
        shut();
    }

    /// @param reason null if there is nothing to remember
    private void remember(@Nullable CloseReason reason, String detail) {
        if (reason != null) {
            listener.closeLog().count(reason, remote, detail);
        }
    }

    /// The one door out; called once, when the channel is closed, for whatever reason.
    void closed() {
        phase = Phase.CLOSING;
        cancelDeadline();
        incoming.forget();
        leaving = false;
        outbox.forget();
        int[] abandoned = traffic.outstandingBytes();
        if (handshakePassedOn) {
            // Behind what it asked in this very turn.
            delivery.heard().passOn(listener.inbox());
            // Its requests take memory until then: clients that send and leave would otherwise fill the heap.
            listener.inbox().postLast(new Event.ClientGone(id), () -> giveRoomBack(abandoned));
        } else {
            giveRoomBack(abandoned);
        }
    }

    /// From any thread, once the connection is closed.
    private void giveRoomBack(int[] abandoned) {
        limits.giveUp(abandoned);
        listener.underWay().addAndGet(-abandoned.length);
        listener.requestThrottle().wake();
    }

    private void cancelDeadline() {
        if (deadline != null) {
            deadline.cancel(false);
            deadline = null;
        }
    }

    // ---- being looked at, from any thread

    ConnectionId id() {
        return id;
    }

    SocketChannel channel() {
        return channel;
    }

    InetSocketAddress remote() {
        return remote;
    }

    ConnectionLimits limits() {
        return limits;
    }

    ResponseDelivery delivery() {
        return delivery;
    }

    /// Belongs to the connection's event loop.
    ConnectionTraffic traffic() {
        return traffic;
    }

    ConnectionTable.Row row() {
        return new ConnectionTable.Row(
                id,
                remote,
                session,
                timeoutMillis,
                channel.config().isAutoRead(),
                traffic.outstanding(),
                traffic.received(),
                traffic.sent(),
                establishedMillis,
                traffic.last(),
                traffic.latency(),
                Encryption.isOn(channel));
    }

    /// Without the zone of a link-local address: identities are compared by it.
    String address() {
        String address = remote.getAddress().getHostAddress();
        int zone = address.indexOf('%');
        return zone < 0 ? address : address.substring(0, zone);
    }
}
