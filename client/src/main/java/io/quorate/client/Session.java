package io.quorate.client;

import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.MalformedException;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.ConnectRequest;
import io.quorate.protocol.client.ConnectResponse;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// One session with an ensemble. Its thread connects, reads replies, and reconnects until the session ends.
final class Session {
    /// The interval to check for the end of the writer, which ends soon after the connection was closed.
    private static final Duration MAX_WRITE = Duration.ofSeconds(1);

    /// If a connection lasted less than this, the client pauses before it reconnects.
    private static final long SHORT_NANOS = Duration.ofMillis(200).toNanos();

    private final ClientSettings settings;
    private final @Nullable Dialer dialer;
    private final ServerSelector servers;
    private final CallQueue calls;
    private final WatchTable watches;
    private final EventDispatcher events;
    private final ReplyHandler replies;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    // Guarded by the lock.
    private ConnectionState state = ConnectionState.CONNECTING;
    private @Nullable FramedConnection connection;
    private @Nullable ServerAddress server;
    private boolean closing;

    /// Whether the event for the current connection has been queued for the listener.
    private boolean announced;

    // Written by the session's thread only.
    private volatile SessionId id = SessionId.NONE;
    private volatile int timeoutMillis;
    private volatile long handshakeNanos;
    private byte[] password = new byte[16];
    private long lastHeardNanos = System.nanoTime();

    /// @param dialer null for connections to the addresses of the servers
    Session(
            ClientSettings settings,
            @Nullable Dialer dialer,
            CallQueue calls,
            WatchTable watches,
            EventDispatcher events) {
        this.settings = settings;
        this.dialer = dialer;
        this.calls = calls;
        this.watches = watches;
        this.events = events;
        this.servers = new ServerSelector(
                settings.servers().servers(),
                ServiceRefresh.of(settings.servers().service()));
        this.replies =
                new ReplyHandler(calls, watches, events, settings.servers().chroot(), this::refused);
        this.timeoutMillis = settings.sessionTimeoutMillis();
    }

    /// Uses a platform thread: with virtual threads that wait for the network, the exit of a JVM takes a third of
    /// a second longer, which is more than a short command takes.
    void start() {
        Thread.ofPlatform().daemon().name("client-session").start(this::run);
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
        lock.lock();
        try {
            return state;
        } finally {
            lock.unlock();
        }
    }

    @Nullable
    ServerAddress server() {
        lock.lock();
        try {
            return server;
        } finally {
            lock.unlock();
        }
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

    /// The servers that could not be reached, with the reason for each.
    String unanswered() {
        return servers.unanswered();
    }

    boolean allServersDown() {
        return servers.allDown();
    }

    /// Leaves the current server for the next one. Does not block.
    void reconnect() {
        lock.lock();
        try {
            if (connection != null) {
                // Closing a TLS connection waits for a blocked write.
                Thread.ofPlatform().daemon().name("client-reconnect").start(connection::close);
            }
        } finally {
            lock.unlock();
        }
    }

    /// From now on the client does not reconnect.
    void closing() {
        lock.lock();
        try {
            closing = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /// Ends the session locally. On the server it expires after its timeout, unless it was closed there before.
    void end(ConnectionState last, Failure failure, String why) {
        FramedConnection open;
        lock.lock();
        try {
            if (state.isFinal()) {
                return;
            }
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
        events.add(WatchEvent.of(last));
        events.end();
    }

    /// Final, as in ZooKeeper: the same credentials would be rejected again.
    private void refused() {
        end(ConnectionState.AUTH_FAILED, Failure.AUTH_FAILED, "the server refuses the credentials");
    }

    private void run() {
        try {
            connectAndRun();
        } catch (RuntimeException e) {
            // A bug in this client. Fail all calls, as no thread reads their replies any more.
            end(ConnectionState.CLOSED, Failure.SYSTEM_ERROR, e.toString());
            throw e;
        }
    }

    private void connectAndRun() {
        while (isOpen()) {
            ServerAddress next = servers.next();
            try (FramedConnection opened = FramedConnection.open(next, connectTimeoutMillis(), settings, dialer)) {
                if (handshake(opened, next)) {
                    servers.answered();
                    runConnection(opened, next);
                }
            } catch (IOException | MalformedException e) {
                failed(next, e);
            }
        }
    }

    private boolean isOpen() {
        lock.lock();
        try {
            if (!state.isFinal() && !closing) {
                return true;
            }
        } finally {
            lock.unlock();
        }
        end(ConnectionState.CLOSED, Failure.SESSION_EXPIRED, "the client is closed");
        return false;
    }

    private int connectTimeoutMillis() {
        return Math.max(1, settings.sessionTimeoutMillis() / servers.size());
    }

    /// @return whether the session continues over this connection
    private boolean handshake(FramedConnection opened, ServerAddress with) throws IOException {
        JuteWriter out = new JuteWriter();
        int begin = out.beginBuffer();
        ClientCodec.writeConnectRequest(
                new ConnectRequest(
                        0,
                        new Zxid(replies.lastZxid()),
                        settings.sessionTimeoutMillis(),
                        id,
                        password,
                        true,
                        settings.readOnlyAllowed()),
                out);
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
        events.add(WatchEvent.of(now));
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
        Thread writer = Thread.ofPlatform()
                .daemon()
                .name("client-writer")
                .start(new RequestWriter(opened, calls, timeoutMillis));
        Thread search = Thread.ofPlatform()
                .daemon()
                .name("client-search")
                .unstarted(new ReadWriteServerSearch(with, servers, settings, dialer, opened));
        if (state() == ConnectionState.CONNECTEDREADONLY) {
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
                ended = writer.join(MAX_WRITE);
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
            goesOn = !closing && !state.isFinal();
            if (goesOn) {
                state = ConnectionState.CONNECTING;
            }
        } finally {
            lock.unlock();
        }
        if (goesOn) {
            events.add(WatchEvent.of(ConnectionState.CONNECTING));
        }
        calls.disconnected(why);
    }

    /// A server could not be reached. After a round through all servers, waiting calls fail, and the client pauses.
    private void failed(ServerAddress at, Exception cause) {
        boolean known = !id.equals(SessionId.NONE);
        // A third more than the timeout: by then the ensemble has expired the session.
        long leftNanos = lastHeardNanos + CallQueue.nanos(timeoutMillis) / 3 * 4 - System.nanoTime();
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
        lock.lock();
        try {
            long left = nanos;
            while (!closing && !state.isFinal() && left > 0) {
                left = changed.awaitNanos(left);
            }
        } catch (InterruptedException ignored) {
            // This thread is never interrupted on purpose, and a shorter pause does no harm.
        } finally {
            lock.unlock();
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
