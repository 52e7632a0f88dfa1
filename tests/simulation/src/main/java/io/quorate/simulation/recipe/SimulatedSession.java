package io.quorate.simulation.recipe;

import io.quorate.model.ErrorCode;
import io.quorate.model.EventType;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.ConnectRequest;
import io.quorate.protocol.client.ConnectResponse;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.recipe.Reply;
import io.quorate.simulation.world.ClientNetwork;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// One session, with the rules of the client library: it tries the servers in turn, restores its watches, pings,
/// leaves a server that is silent for 2/3 of the timeout, and gives up after 4/3 without any server.
final class SimulatedSession {
    /// Called at once, as on the thread that reads from the connection.
    interface Listener {
        /// The session has a new connection, on which nothing is sent yet.
        void onDialed(Wire wire, long timeoutNanos);

        void onConnected(SessionId session, int timeoutMillis, long handshakeSentNanos);

        void onDisconnected();

        void onExpired(boolean isGivenUp);

        void onEvent(EventType type, String path, long zxid);

        /// The request is about to be written to the connection.
        void onSending(Wire wire, Request request, SessionId session, int xid);
    }

    /// Gets the reply to a request, and the newest zxid of the session at that time.
    interface Callback {
        void onReply(Reply reply, long zxid);
    }

    private record Call(Request request, Callback callback) {}

    private static final int SET_WATCHES_XID = -8;
    private static final long SHORT_CONNECTION_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final Stage stage;
    private final ClientProcess process;
    private final int host;
    private final Listener listener;
    private final SessionWatches watches = new SessionWatches();
    private final Deque<Call> waiting = new ArrayDeque<>();
    private final Deque<Call> sent = new ArrayDeque<>();
    private final int stride;

    private SessionId id = SessionId.NONE;
    private Zxid lastZxid = Zxid.ZERO;
    private @Nullable Wire wire;
    private boolean connected;
    private boolean ended;
    private int server;
    private int failures;
    private int lastXid;

    // By the clock of the process.
    private long dialedNanos;
    private long grantedNanos;
    private long lastArrivalNanos;
    private long lastReadNanos;
    private long lastWriteNanos;

    SimulatedSession(Stage stage, ClientProcess process, int host, Listener listener) {
        this.stage = stage;
        this.process = process;
        this.host = host;
        this.listener = listener;
        server = process.random().nextInt(Stage.SERVERS);
        stride = 1 + process.random().nextInt(Stage.SERVERS - 1);
    }

    @Nullable
    Wire wire() {
        return wire;
    }

    long lastZxid() {
        return lastZxid.value();
    }

    SessionWatches watches() {
        return watches;
    }

    void send(Request request, Callback callback) {
        if (ended) {
            callback.onReply(Reply.failed(ErrorCode.SESSION_EXPIRED.code()), lastZxid.value());
        } else if (connected && wire != null) {
            write(wire, new Call(request, callback));
        } else {
            waiting.add(new Call(request, callback));
        }
    }

    /// Closes an established connection soon; replies may still arrive.
    void reconnect() {
        if (connected && wire != null) {
            wire.resetAt(stage.now() + process.random().nextLong(TimeUnit.MILLISECONDS.toNanos(2)));
        }
    }

    void dial() {
        if (ended) {
            return;
        }
        server = (server + stride) % Stage.SERVERS;
        Reader reader = new Reader();
        Wire dialed = new Wire(stage, host, server + 1, reader);
        reader.source = dialed;
        wire = dialed;
        dialedNanos = process.nanoTime();
        lastArrivalNanos = dialedNanos;
        long timeoutNanos =
                stage.timeoutNanos * (stage.changesTimeouts && process.random().nextInt(3) > 0 ? 2 : 1);
        listener.onDialed(dialed, timeoutNanos);
        int timeoutMillis = (int) TimeUnit.NANOSECONDS.toMillis(timeoutNanos);
        dialed.handshake(new ConnectRequest(0, lastZxid, timeoutMillis, id, id.password(), true, false));
        checkSilence(dialed);
    }

    private final class Reader implements ClientNetwork.Listener {
        private @Nullable Wire source;

        @Override
        public void onMessage(ServerMessage message) {
            lastArrivalNanos = process.nanoTime();
            process.onArrival(() -> {
                if (source != null && source == wire) {
                    read(source, message);
                }
            });
        }

        @Override
        public void onConnectionLost() {
            process.onArrival(() -> {
                if (source == wire) {
                    drop();
                }
            });
        }
    }

    private void checkSilence(Wire watched) {
        if (watched != wire) {
            return;
        }
        long limitNanos = connected ? grantedNanos / 3 * 2 : stage.timeoutNanos / Stage.SERVERS;
        long leftNanos = lastArrivalNanos + limitNanos - process.nanoTime();
        if (leftNanos > 0) {
            process.schedule(leftNanos, () -> checkSilence(watched));
        } else {
            drop();
        }
    }

    private void pingIfIdle(Wire open) {
        if (open != wire) {
            return;
        }
        long third = grantedNanos / 3;
        long intervalNanos = third - Math.min(TimeUnit.SECONDS.toNanos(1), third / 2);
        if (process.nanoTime() - lastWriteNanos >= intervalNanos) {
            lastWriteNanos = process.nanoTime();
            open.request(ClientCodec.PING_XID, new Request.Bare(OpCode.PING));
        }
        process.schedule(lastWriteNanos + intervalNanos - process.nanoTime(), () -> pingIfIdle(open));
    }

    private void write(Wire open, Call call) {
        sent.add(call);
        lastWriteNanos = process.nanoTime();
        listener.onSending(open, call.request(), id, ++lastXid);
        open.request(lastXid, call.request());
    }

    private void read(Wire open, ServerMessage message) {
        lastReadNanos = process.nanoTime();
        switch (message) {
            case ServerMessage.Handshake(ConnectResponse response) -> onHandshake(open, response);
            case ServerMessage.Notification(EventType type, String path, Zxid zxid) -> {
                if (watches.fire(type, path)) {
                    // ZooKeeper before 3.9 sends no zxid.
                    listener.onEvent(type, path, stage.streams.seed() % 3 == 0 ? -1 : zxid.value());
                }
            }
            case ServerMessage.Reply(int xid, Zxid zxid, ErrorCode error, Response body) -> {
                if (xid > 0) {
                    Call call = sent.remove();
                    lastZxid = Zxid.max(lastZxid, zxid);
                    watches.onReply(call.request(), error == ErrorCode.OK);
                    call.callback()
                            .onReply(
                                    error == ErrorCode.OK ? Reply.of(body) : Reply.failed(error.code()),
                                    lastZxid.value());
                }
            }
        }
    }

    private void onHandshake(Wire open, ConnectResponse response) {
        if (response.timeoutMillis() <= 0) {
            stage.count(Situation.SESSION_EXPIRED_BY_SERVERS);
            expire(false);
            return;
        }
        id = response.session();
        grantedNanos = TimeUnit.MILLISECONDS.toNanos(response.timeoutMillis());
        connected = true;
        failures = 0;
        lastWriteNanos = process.nanoTime();
        listener.onConnected(id, response.timeoutMillis(), dialedNanos);
        if (!watches.isEmpty()) {
            stage.count(Situation.WATCHES_RESTORED);
            open.request(SET_WATCHES_XID, watches.restore(lastZxid));
        }
        while (!waiting.isEmpty()) {
            stage.count(Situation.REQUEST_SENT_ON_NEXT_CONNECTION);
            write(open, waiting.remove());
        }
        pingIfIdle(open);
    }

    private void drop() {
        closeWire();
        if (connected) {
            connected = false;
            listener.onDisconnected();
            fail(sent, Reply.CONNECTION_LOSS);
            process.schedule(process.nanoTime() - dialedNanos < SHORT_CONNECTION_NANOS ? pauseNanos() : 0, this::dial);
            return;
        }
        long leftNanos =
                id.equals(SessionId.NONE) ? Long.MAX_VALUE : lastReadNanos + grantedNanos / 3 * 4 - process.nanoTime();
        if (leftNanos <= 0) {
            stage.count(Situation.SESSION_GIVEN_UP_BY_CLIENT);
            expire(true);
        } else if (++failures % Stage.SERVERS == 0) {
            fail(waiting, Reply.CONNECTION_LOSS);
            process.schedule(Math.min(leftNanos, pauseNanos()), this::dial);
        } else {
            dial();
        }
    }

    private long pauseNanos() {
        long millis = Math.min(1000, 50L << Math.min(failures / Stage.SERVERS, 10));
        return TimeUnit.MILLISECONDS.toNanos(millis / 2 + process.random().nextLong(millis / 2 + 1));
    }

    private void expire(boolean isGivenUp) {
        end();
        fail(waiting, ErrorCode.SESSION_EXPIRED.code());
        listener.onExpired(isGivenUp);
    }

    /// Closes the connection for good, and leaves the session to the servers.
    void end() {
        ended = true;
        closeWire();
    }

    private void closeWire() {
        if (wire != null) {
            wire.close();
            wire = null;
        }
    }

    private void fail(Deque<Call> calls, int code) {
        while (!calls.isEmpty()) {
            Call call = calls.remove();
            watches.onReply(call.request(), false);
            call.callback().onReply(Reply.failed(code), lastZxid.value());
        }
    }
}
