package io.quorate.client;

import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.MalformedException;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.ConnectRequest;
import io.quorate.protocol.client.ConnectResponse;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/// One session with an ensemble. Its thread connects, reads replies, and reconnects until the session ends.
final class Session {
    /// Called in order, on the thread that reads replies or on the one that ends the session.
    interface Listener {
        void onStateChanged(ConnectionState state);

        /// A watch has fired. The path is that of the servers, with the chroot.
        void onNotification(ServerMessage.Notification notification);

        /// An attempt to connect, a connection or the session has failed. Called before the change of the state.
        default void onFailure(RequestException failure) {}

        /// The server serves only authenticated clients, and is about to close the connection.
        default void onLoginRequired() {}
    }

    /// How long {@link #close} waits for the reply; without it the session expires by itself.
    private static final long CLOSE_TIMEOUT_MILLIS = 5000;

    /// The interval to check for the end of the writer, which ends soon after the connection was closed.
    private static final Duration MAX_WRITE = Duration.ofSeconds(1);

    /// If a connection lasted less than this, the client pauses before it reconnects.
    private static final long SHORT_NANOS = Duration.ofMillis(200).toNanos();

    final CallQueue calls = new CallQueue();
    final WatchTable watches = new WatchTable();
    final ServerSelector servers;
    final ClientSettings settings;

    private final @Nullable Dialer dialer;
    private final Listener listener;
    private final ReplyHandler replies;

    /// Released once the client must not reconnect any more.
    private final CountDownLatch closing = new CountDownLatch(1);

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    // Written under the lock.
    private volatile ConnectionState state = ConnectionState.CONNECTING;
    private volatile @Nullable FramedConnection connection;
    private volatile @Nullable ServerAddress server;

    /// Whether the event for the current connection has been queued for the listener.
    private boolean announced;

    // Written by the session's thread only.
    private volatile SessionId id = SessionId.NONE;
    private volatile int timeoutMillis;
    private volatile long handshakeNanos;
    private byte[] password = new byte[16];
    private long lastHeardNanos = System.nanoTime();

    /// @param dialer null for connections to the addresses of the servers
    Session(ClientSettings settings, ServerSelector servers, @Nullable Dialer dialer, Listener listener) {
        this.settings = settings;
        this.dialer = dialer;
        this.listener = listener;
        this.servers = servers;
        this.replies = new ReplyHandler(calls, watches, listener, this::refused);
        this.timeoutMillis = settings.sessionTimeoutMillis();
    }

    /// Uses a platform thread: with virtual threads that wait for the network, the exit of a JVM takes a third of
    /// a second longer, which is more than a short command takes.
    void start() {
        Daemons.start("client-session", this::run);
    }

    SessionId id() {
        return id;
    }

    int timeoutMillis() {
        return timeoutMillis;
    }

    /// A time just before the last handshake was sent.
    long handshakeNanos() {
        return handshakeNanos;
    }

    ConnectionState state() {
        return state;
    }

    @Nullable
    ServerAddress server() {
        return server;
    }

    /// Waits until the client is connected, or never will be.
    ///
    /// @return the state then, or after `nanos`
    ConnectionState awaitConnected(long nanos) throws InterruptedException {
        lock.lock();
        try {
            long left = nanos;
            while (!state.isFinal() && !announced && left > 0) {
                left = changed.awaitNanos(left);
            }
            return state;
        } finally {
            lock.unlock();
        }
    }

    /// For a request that has no result after the request timeout.
    RequestException timedOut(@Nullable String path) {
        String detail = "no answer within " + settings.requestTimeoutMillis() + " ms";
        return RequestException.of(Failure.REQUEST_TIMEOUT, path, servers.withUnanswered(detail));
    }

    /// Leaves the current server for the next one. Does not block.
    void reconnect() {
        FramedConnection open = connection;
        if (open != null) {
            // Closing a TLS connection waits for a blocked write.
            Daemons.start("client-reconnect", open::close);
        }
    }

    /// Closes the session on the server, if there is a connection, and then locally.
    void close() {
        closing.countDown();
        if (state.isConnected()) {
            Call goodbye = Call.of(new Request.Bare(OpCode.CLOSE_SESSION), null);
            calls.add(goodbye);
            try {
                goodbye.answer().get(CLOSE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
            } catch (InterruptedException ignored) {
                Thread.currentThread().interrupt();
            } catch (ExecutionException | TimeoutException | CancellationException ignored) {
                // The session expires after its timeout.
            }
        }
        closed();
    }

    /// Ends the session locally. On the server it expires after its timeout, unless it was closed there before.
    void end(ConnectionState last, Failure failure, String why) {
        FramedConnection open;
        lock.lock();
        try {
            if (state.isFinal()) {
                return;
            }
            closing.countDown();
            state = last;
            open = connection;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        calls.end(failure, why);
        if (open != null) {
            open.close();
        }
        listener.onFailure(RequestException.of(failure, null, why));
        listener.onStateChanged(last);
    }

    private void closed() {
        end(ConnectionState.CLOSED, Failure.SESSION_EXPIRED, "the client is closed");
    }

    /// Final, as in ZooKeeper: the same credentials would be rejected again.
    private void refused() {
        end(ConnectionState.AUTH_FAILED, Failure.AUTH_FAILED, "the server refuses the credentials");
    }

    private void run() {
        try {
            while (isOpen()) {
                connectAndRun(servers.next());
            }
            closed();
        } catch (RuntimeException e) {
            // A bug in this client. Fail all calls, as no thread reads their replies any more.
            end(ConnectionState.CLOSED, Failure.SYSTEM_ERROR, e.toString());
            throw e;
        }
    }

    private void connectAndRun(ServerAddress next) {
        try (FramedConnection opened = FramedConnection.open(next, connectTimeoutMillis(), settings, dialer)) {
            if (handshake(opened, next)) {
                servers.answered();
                runConnection(opened, next);
            }
        } catch (IOException | MalformedException e) {
            failed(next, e);
        }
    }

    private boolean isOpen() {
        return closing.getCount() > 0;
    }

    private int connectTimeoutMillis() {
        return Math.max(1, settings.sessionTimeoutMillis() / servers.all().size());
    }

    /// @return whether the session continues over this connection
    private boolean handshake(FramedConnection opened, ServerAddress with) throws IOException {
        Zxid lastZxid = new Zxid(replies.lastZxid());
        var request = new ConnectRequest(
                0, lastZxid, settings.sessionTimeoutMillis(), id, password, true, settings.readOnlyAllowed());
        JuteWriter out = new JuteWriter();
        int begin = out.beginBuffer();
        ClientCodec.writeConnectRequest(request, out);
        out.endBuffer(begin);
        handshakeNanos = System.nanoTime();
        opened.send(out);
        ConnectResponse response = ClientCodec.readConnectResponse(opened.receive());
        if (response.timeoutMillis() <= 0) {
            end(ConnectionState.EXPIRED, Failure.SESSION_EXPIRED, with + " does not know session " + id + " any more");
            return false;
        }
        timeoutMillis = response.timeoutMillis();
        opened.readTimeout(Math.max(1, timeoutMillis / 3 * 2));
        lastHeardNanos = System.nanoTime();
        if (!response.readOnly()) {
            // The session of a read-only server is not known to other servers.
            id = response.session();
            password = response.password();
        }
        Sasl sasl = settings.sasl();
        if (sasl != null && !sasl.prove(opened, with)) {
            refused();
            return false;
        }
        return established(opened, with, response.readOnly());
    }

    private boolean established(FramedConnection opened, ServerAddress with, boolean readOnly) {
        ConnectionState now = readOnly ? ConnectionState.CONNECTEDREADONLY : ConnectionState.CONNECTED;
        lock.lock();
        try {
            if (state.isFinal()) {
                return false;
            }
            connection = opened;
            server = with;
            state = now;
        } finally {
            lock.unlock();
        }
        // In this order, so that the listener receives the event of the connection before all others.
        listener.onStateChanged(now);
        lock.lock();
        try {
            announced = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        calls.connected(watches.restore(replies.lastZxid()));
        return true;
    }

    private void runConnection(FramedConnection opened, ServerAddress with) {
        long begun = System.nanoTime();
        Thread writer = Daemons.start("client-writer", new RequestWriter(opened, calls, timeoutMillis));
        Thread search =
                Daemons.unstarted("client-search", new ReadWriteServerSearch(with, servers, settings, dialer, opened));
        if (state == ConnectionState.CONNECTEDREADONLY) {
            search.start();
        }
        String why;
        try {
            while (true) {
                byte[] frame = opened.receive();
                lastHeardNanos = System.nanoTime();
                replies.onFrame(frame);
            }
        } catch (IOException | MalformedException e) {
            why = reason(e);
        }
        opened.close();
        search.interrupt();
        writer.interrupt();
        // Wait for the old writer to end, or it would take calls that are meant for the next connection.
        join(writer);
        disconnected(with + " " + why);
        if (System.nanoTime() - begun < SHORT_NANOS) {
            pause(servers.pauseNanos());
        }
    }

    private static void join(Thread writer) {
        boolean ended = false;
        while (!ended) {
            try {
                writer.join(MAX_WRITE.toMillis());
                ended = !writer.isAlive();
            } catch (InterruptedException ignored) {
                // This thread is never interrupted on purpose, and the writer is about to end.
            }
        }
    }

    private void disconnected(String why) {
        boolean goesOn;
        lock.lock();
        try {
            connection = null;
            announced = false;
            goesOn = isOpen();
            if (goesOn) {
                state = ConnectionState.CONNECTING;
            }
        } finally {
            lock.unlock();
        }
        if (goesOn) {
            listener.onFailure(RequestException.of(Failure.CONNECTION_LOSS, null, why));
            listener.onStateChanged(ConnectionState.CONNECTING);
        }
        calls.disconnected(why);
    }

    /// A server could not be reached. After a round through all servers, waiting calls fail, and the client pauses.
    private void failed(ServerAddress at, Exception cause) {
        Failure failure = cause instanceof SaslException ? Failure.AUTH_FAILED : Failure.CONNECTION_LOSS;
        listener.onFailure(
                RequestException.of(failure, null, at + ": " + reason(cause)).causedBy(cause));
        boolean known = !id.equals(SessionId.NONE);
        // A third more than the timeout: by then the ensemble has expired the session.
        long leftNanos = lastHeardNanos + TimeUnit.MILLISECONDS.toNanos(timeoutMillis) / 3 * 4 - System.nanoTime();
        if (known && leftNanos <= 0) {
            end(ConnectionState.EXPIRED, Failure.SESSION_EXPIRED, "no server for " + timeoutMillis / 3 * 4 + " ms");
            return;
        }
        if (servers.failed(
                at, reason(cause), cause instanceof ConnectException || cause instanceof UnknownHostException)) {
            calls.failWaiting(servers.unanswered());
            pause(known ? Math.min(leftNanos, servers.pauseNanos()) : servers.pauseNanos());
        }
    }

    private void pause(long nanos) {
        try {
            boolean unused = closing.await(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException ignored) {
            // This thread is never interrupted on purpose, and a shorter pause does no harm.
        }
    }

    private static String reason(Exception e) {
        return switch (e) {
            case EOFException ignored -> "closed the connection";
            case SocketTimeoutException ignored -> "did not answer in time";
            case UnknownHostException ignored -> "unknown host";
            default -> e.getMessage() == null ? e.toString() : e.getMessage();
        };
    }
}
