package io.quorate.client;

import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.JuteReader;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.MalformedException;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.ConnectRequest;
import io.quorate.protocol.client.ConnectResponse;
import io.quorate.protocol.client.ServerMessage;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// One session with an ensemble. Its thread connects, reads replies, and reconnects until the session ends.
final class Session {
    /// Called in order, on the thread that reads replies or on the one that ends the session.
    interface Listener {
        void onStateChanged(ConnectionState state);

        /// A watch has fired. The path is that of the servers, with the chroot.
        void onNotification(ServerMessage.Notification notification);

        /// An attempt to connect, a connection or the session has failed. Called before the change
        /// of the state.
        default void onFailure(RequestException failure) {}

        /// The server serves only authenticated clients, and is about to close the connection.
        default void onLoginRequired() {}

        /// Whether the listener outlasts failed attempts. If not, each server gets its full share
        /// of the session timeout for the first handshake.
        default boolean retriesCalls() {
            return false;
        }
    }

    /// The interval to check for the end of the writer, which ends soon after the connection was closed.
    private static final Duration MAX_WRITE = Duration.ofSeconds(1);

    /// If a connection lasted less than this, the client pauses before it reconnects.
    private static final long SHORT_NANOS = Duration.ofMillis(200).toNanos();

    final CallQueue calls = new CallQueue();
    final WatchTable watches = new WatchTable();
    final CallTimeouts timeouts;
    final ServerSelector servers;
    final ClientSettings settings;

    private final @Nullable Dialer dialer;
    private final Listener listener;
    private final ReplyHandler replies;

    /// Released once the client must not reconnect any more.
    private final CountDownLatch closing = new CountDownLatch(1);

    private final ReentrantLock lock = new OvertakingLock();
    private final Condition changed = lock.newCondition();
    // Written under the lock.
    private volatile ConnectionState state = ConnectionState.CONNECTING;
    private volatile @Nullable FramedConnection connection;
    private volatile @Nullable ServerAddress server;

    /// Whether the event for the current connection has been queued for the listener.
    private boolean announced;

    /// Whether {@link #end} has failed after it had set the state.
    private volatile boolean hasUntoldEnd;

    private volatile boolean isEndedByServer;
    private volatile boolean retriesClose;
    private volatile @Nullable FramedConnection abandoned;

    // Written by the session's thread only.
    private volatile SessionId id = SessionId.NONE;
    private volatile int timeoutMillis;
    private volatile long handshakeNanos;
    private volatile long disconnectedNanos;
    private volatile @Nullable RequestWriter requestWriter;
    private volatile @Nullable Thread batching;
    private boolean isFlushDue;
    private boolean readOnly;
    private boolean hasMoved;
    private byte[] password = new byte[16];
    private long lastHeardNanos = System.nanoTime();

    /// @param dialer null for connections to the addresses of the servers
    Session(ClientSettings settings, ServerSelector servers, @Nullable Dialer dialer, Listener listener) {
        this.settings = settings;
        this.timeouts = new CallTimeouts(settings.requestTimeoutMillis());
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

    /// Whether the servers have opened this session.
    boolean exists() {
        return id.value() != SessionId.NONE.value();
    }

    /// The highest zxid in its replies.
    long lastZxid() {
        return replies.lastZxid();
    }

    /// Whether a server has said that this session has ended, so that none of its writes can still be applied.
    boolean isEndedByServer() {
        return isEndedByServer;
    }

    /// When the last connection was lost.
    long disconnectedNanos() {
        return disconnectedNanos;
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

    /// The server of the connection, with its IP address as the host; null without a connection.
    @Nullable
    ServerAddress resolvedServer() {
        FramedConnection open = connection;
        ServerAddress named = server;
        InetAddress address = open == null ? null : open.address();
        return address == null || named == null ? null : new ServerAddress(address.getHostAddress(), named.port());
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

    boolean isReceiving() {
        FramedConnection open = connection;
        return open != null && open.isReceiving();
    }

    /// Has a call sent. Does not block.
    void send(Call call) {
        // Behind other calls, the writer's thread sends several at once.
        boolean isPipelined = calls.awaitsReplies();
        calls.add(call, /* wakesWriter= */ isPipelined);
        if (!isPipelined) {
            flush();
        }
    }

    /// Has the waiting calls sent. Does not block.
    void flush() {
        if (Thread.currentThread().equals(batching)) {
            isFlushDue = true;
            return;
        }
        RequestWriter writer = requestWriter;
        if (writer == null || !writer.tryWrite()) {
            calls.wakeWriter();
        }
    }

    /// Leaves a silent server for the next one. Does not block.
    void reconnect() {
        FramedConnection open = connection;
        if (open != null) {
            abandoned = open;
            open.close();
        }
    }

    /// The session may own znodes that others wait for, so {@link #close} is to outlast a brief
    /// outage.
    void retryClose() {
        retriesClose = true;
    }

    /// Closes the session on the servers, if they answer within five seconds, and then locally.
    void close() {
        try {
            if (retriesClose) {
                new SessionCloser(this).retryBriefly();
            } else {
                new SessionCloser(this).tryOnce();
            }
        } catch (InterruptedException ignored) {
            Thread.currentThread().interrupt();
        }
        closed();
    }

    void stopReconnecting() {
        closing.countDown();
    }

    /// Ends the session locally. On the server it expires after its timeout, unless it was closed there before.
    void end(ConnectionState last, Failure failure, String why) {
        FramedConnection open;
        lock.lock();
        try {
            if (state.isFinal() && !hasUntoldEnd) {
                return;
            }
            closing.countDown();
            state = hasUntoldEnd ? state : last;
            hasUntoldEnd = false;
            open = connection;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        try {
            calls.end(failure, why);
            if (open != null) {
                open.close();
            }
            listener.onFailure(RequestException.of(failure, null, why));
            listener.onStateChanged(state);
        } catch (OutOfMemoryError e) {
            hasUntoldEnd = true;
            throw e;
        }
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
            Connector connector = new Connector(this, servers, dialer, listener);
            while (isOpen()) {
                ServerAddress next = servers.next();
                try (FramedConnection opened = connector.connect(next)) {
                    if (opened != null && established(opened, next)) {
                        runConnection(opened, next);
                    }
                }
            }
            closed();
        } catch (RuntimeException | Error e) {
            abort(e);
            throw e;
        }
    }

    /// Fails all calls, as no thread reads their replies any more.
    void abort(Throwable cause) {
        while (true) {
            try {
                end(ConnectionState.CLOSED, Failure.SYSTEM_ERROR, cause.toString());
                return;
            } catch (OutOfMemoryError ignored) {
                Daemons.pauseForMemory();
            }
        }
    }

    boolean isOpen() {
        return closing.getCount() > 0;
    }

    /// Each connect request renews the session on the servers. A client that cannot log in must not keep its
    /// session, and so its locks, alive by its attempts.
    ///
    /// @return whether the session continues over this connection
    boolean handshake(FramedConnection opened, ServerAddress with) throws IOException {
        Sasl sasl = settings.sasl();
        try (Sasl.Proof proof = sasl == null ? null : sasl.prepare(opened, with)) {
            if (!connect(opened, with)) {
                return false;
            }
            if (proof != null && !proof.send(opened)) {
                refused();
                return false;
            }
        }
        lastHeardNanos = System.nanoTime();
        return true;
    }

    private boolean connect(FramedConnection opened, ServerAddress with) throws IOException {
        Zxid lastZxid = new Zxid(replies.lastZxid());
        // A server grants the timeout anew. Leases go by the first, so do not ask for another one.
        int wantedMillis = exists() ? timeoutMillis : settings.sessionTimeoutMillis();
        var request = new ConnectRequest(0, lastZxid, wantedMillis, id, password, true, settings.readOnlyAllowed());
        JuteWriter out = new JuteWriter();
        int begin = out.beginBuffer();
        ClientCodec.writeConnectRequest(request, out);
        out.endBuffer(begin);
        handshakeNanos = System.nanoTime();
        opened.send(out);
        ConnectResponse response =
                ClientCodec.readConnectResponse(opened.receive().readRest());
        if (response.timeoutMillis() <= 0) {
            // Other servers do not know a local session, although its server may still forward its writes.
            isEndedByServer = hasMoved || with.equals(server);
            end(ConnectionState.EXPIRED, Failure.SESSION_EXPIRED, with + " does not know session " + id + " any more");
            return false;
        }
        timeoutMillis = response.timeoutMillis();
        opened.readTimeout(Math.max(1, timeoutMillis / 3 * 2));
        lastHeardNanos = exists() ? lastHeardNanos : System.nanoTime();
        readOnly = response.readOnly();
        if (!readOnly) {
            // The session of a read-only server is not known to other servers.
            id = response.session();
            password = response.password();
        }
        return true;
    }

    private boolean established(FramedConnection opened, ServerAddress with) {
        ConnectionState now = readOnly ? ConnectionState.CONNECTEDREADONLY : ConnectionState.CONNECTED;
        lock.lock();
        try {
            if (state.isFinal()) {
                return false;
            }
            connection = opened;
            hasMoved |= server != null && !with.equals(server);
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
        RequestWriter requests = new RequestWriter(opened, calls, timeoutMillis);
        requestWriter = requests;
        Thread writer = Daemons.unstarted("client-writer", requests);
        Thread search =
                Daemons.unstarted("client-search", new ReadWriteServerSearch(with, servers, settings, dialer, opened));
        String why;
        try {
            writer.start();
            if (state == ConnectionState.CONNECTEDREADONLY) {
                search.start();
            }
            while (true) {
                readBatch(opened);
            }
        } catch (IOException | MalformedException e) {
            why = opened.equals(abandoned) ? "did not answer in time" : Connector.reason(e);
        } catch (OutOfMemoryError ignored) {
            // The connection is lost, but the session is not.
            why = "was left, as this process lacks memory or threads";
            Daemons.pauseForMemory();
        } finally {
            opened.close();
            search.interrupt();
            writer.interrupt();
        }
        // Wait for the old writer to end, or it would take calls that are meant for the next connection.
        join(writer);
        disconnected(with + " " + why);
        if (System.nanoTime() - begun < SHORT_NANOS) {
            pause();
        }
    }

    /// Handles the frames that have arrived together. The requests that they cause go out in one write.
    private void readBatch(FramedConnection opened) throws IOException {
        JuteReader first = opened.receive();
        lastHeardNanos = System.nanoTime();
        batching = Thread.currentThread();
        try {
            replies.onFrame(first);
            while (opened.hasFrame()) {
                replies.onFrame(opened.receive());
            }
        } finally {
            batching = null;
        }
        if (isFlushDue) {
            isFlushDue = false;
            flush();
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
        disconnectedNanos = System.nanoTime();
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

    /// After a third more than the timeout, a working ensemble has expired the session. But after an outage of all
    /// servers, the session lives on, so a client that would open another one waits longer.
    void expireIfOverdue() {
        long limitMillis = listener.retriesCalls() ? timeoutMillis * 2L : timeoutMillis / 3 * 4L;
        if (exists() && System.nanoTime() - lastHeardNanos >= TimeUnit.MILLISECONDS.toNanos(limitMillis)) {
            end(ConnectionState.EXPIRED, Failure.SESSION_EXPIRED, "no server for " + limitMillis + " ms");
        }
    }

    /// Between two rounds of attempts. It takes no more of a lease than an attempt does.
    void pause() {
        long nanos = servers.pauseNanos(exists() ? timeoutMillis / 12 : Long.MAX_VALUE);
        try {
            var _ = closing.await(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException ignored) {
            // This thread is never interrupted on purpose, and a shorter pause does no harm.
        }
    }
}
