package io.quorate.simulation.client;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ConnectRequest;
import io.quorate.protocol.client.ConnectResponse;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A simulated application with its client library: one session at a time, with failover between servers. It
/// knows only what servers have sent to it.
final class SimulatedClient implements RecordedConnection.Listener {
    private static final int MAX_OUTSTANDING = 24;
    private static final int MAX_POSTPONED = 8;
    private static final int MAX_PIPELINED = 8;
    private static final long CONNECTIONS_PER_CLIENT = 1L << 32;
    private static final int LARGE_ZNODES = 4;

    /// In runs with large znodes, every n-th operation writes one.
    private static final int ONE_IN_LARGE = 30;

    private final int number;
    private final ClientEnvironment world;
    private final RandomGenerator random;
    private final int wantedTimeoutMillis;
    private final ClientWatches watches = new ClientWatches();
    private final List<Request.Auth> authRequests = new ArrayList<>();

    /// Operations that wait for a connection.
    private final ArrayDeque<Long> postponed = new ArrayDeque<>();

    private ClientMemory memory = new ClientMemory();
    private RequestGenerator generator;

    private SessionId session = SessionId.NONE;
    private byte[] password = new byte[16];
    private int timeoutMillis;
    private Zxid seen = Zxid.ZERO;
    private int xid;
    private long connections;
    private boolean reconnectsQuickly;
    private @Nullable RecordedConnection line;

    /// The previous connection, left open when the client moved to another server.
    private @Nullable RecordedConnection previous;

    SimulatedClient(int number, ClientEnvironment world, RandomGenerator random) {
        this.number = number;
        this.world = world;
        this.random = random;
        int[] ticks = {2, 3, 5, 10, 10, 20, 20};
        wantedTimeoutMillis = ticks[random.nextInt(ticks.length)] * world.tickMillis();
        timeoutMillis = wantedTimeoutMillis;
        generator = new RequestGenerator(memory, watches, world.extensions(), world.maxDepth());
    }

    // ---- connecting

    void start() {
        connectAfter(random.nextLong(TimeUnit.MILLISECONDS.toNanos(world.tickMillis())));
    }

    /// Whether the client is connected with a session and has no outstanding requests.
    boolean isIdle() {
        return line != null && line.isIdle();
    }

    /// From now on, always reconnects quickly.
    void reconnectQuickly() {
        reconnectsQuickly = true;
    }

    private void connectAfter(long delayNanos) {
        world.scheduler().after(delayNanos, () -> {
            if (line == null) {
                connect();
            }
        });
    }

    private void connect() {
        ConnectRequest request = new ConnectRequest(0, seen, wantedTimeoutMillis, session, password, true, false);
        RecordedConnection opened = new RecordedConnection(world, this, number, anyServer(), request, nextConnection());
        line = opened;
        monitor(opened);
    }

    /// Pings after a third of the timeout without a request, and leaves a server after two thirds without a reply.
    private void monitor(RecordedConnection monitored) {
        long sincePingNanos =
                monitored.isOpen() ? monitored.sentNanos() : world.scheduler().nowNanos();
        long dueNanos = Math.min(sincePingNanos + thirdOfTimeout(), monitored.receivedNanos() + 2 * thirdOfTimeout());
        world.scheduler().at(dueNanos, () -> {
            if (line != monitored) {
                return;
            }
            long now = world.scheduler().nowNanos();
            if (now - monitored.receivedNanos() >= 2 * thirdOfTimeout()) {
                count("connections timed out");
                monitored.close();
                scheduleReconnect(true);
                return;
            }
            if (monitored.isOpen() && now - monitored.sentNanos() >= thirdOfTimeout()) {
                monitored.ping();
            }
            monitor(monitored);
        });
    }

    private long thirdOfTimeout() {
        return TimeUnit.MILLISECONDS.toNanos(timeoutMillis) / 3;
    }

    /// Schedules a reconnect: usually soon, sometimes only after the session has expired.
    private void scheduleReconnect(boolean afterFailure) {
        line = null;
        long timeoutNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        int draw = random.nextInt(20);
        if (reconnectsQuickly) {
            connectAfter(random.nextLong(timeoutNanos / 20));
        } else if (!afterFailure && draw == 0) {
            connectAfter(timeoutNanos + random.nextLong(timeoutNanos));
        } else {
            connectAfter(
                    random.nextLong(afterFailure ? timeoutNanos / 2 : draw < 5 ? timeoutNanos / 4 : timeoutNanos / 20));
        }
    }

    @Override
    public void onHandshake(RecordedConnection from, ServerMessage.Handshake handshake) {
        if (from != line) {
            return;
        }
        ConnectResponse response = handshake.response();
        if (response.timeoutMillis() <= 0) {
            count("sessions expired");
            from.close();
            forgetSession();
            scheduleReconnect(false);
            return;
        }
        count(session.equals(SessionId.NONE) ? "sessions created" : "sessions resumed");
        session = response.session();
        password = response.password();
        timeoutMillis = response.timeoutMillis();
        authRequests.forEach(authRequest -> from.send(RecordedConnection.AUTH_XID, authRequest));
        Request.SetWatches again = watches.setWatches(seen);
        if (again != null) {
            from.send(++xid, again);
        }
        for (int left = postponed.size(); left > 0; left--) {
            operate(postponed.removeFirst());
        }
    }

    /// No server accepts a client that has seen a later zxid than the ensemble's.
    void restartIfAfter(Zxid last) {
        if (seen.isAfter(last)) {
            forgetSession();
        }
    }

    /// Resets all state, like an application that creates a new client.
    private void forgetSession() {
        if (previous != null) {
            previous.close();
            previous = null;
        }
        session = SessionId.NONE;
        password = new byte[16];
        seen = Zxid.ZERO;
        authRequests.clear();
        watches.clear();
        memory = new ClientMemory();
        generator = new RequestGenerator(memory, watches, world.extensions(), world.maxDepth());
    }

    @Override
    public void onConnectionLost(RecordedConnection from) {
        if (from == previous) {
            previous = null;
        } else if (from == line) {
            boolean neverOpen = !from.wasOpen();
            count(neverOpen ? "connections refused" : "connections lost");
            scheduleReconnect(neverOpen);
        }
    }

    // ---- operations

    void operate(long choice) {
        RecordedConnection current = line;
        if (current == null || !current.isOpen() || current.outstanding() > MAX_OUTSTANDING) {
            if (postponed.size() < MAX_POSTPONED) {
                postponed.add(choice);
            } else {
                count("operations dropped");
            }
            return;
        }
        RandomGenerator chosen = new SplittableRandom(choice);
        int what = chosen.nextInt(200);
        if (world.largeBytes() > 0 && choice % ONE_IN_LARGE == 0) {
            writeLarge(current, chosen);
        } else if (what < 8) {
            for (int left = 3 + chosen.nextInt(8); left > 0; left--) {
                sendRandomRequest(current, chosen);
            }
        } else if (what < 18) {
            syncAndRead(current, chosen);
        } else if (what < 22) {
            move(current, chosen);
        } else if (what < 24) {
            current.close();
            scheduleReconnect(false);
        } else if (what < 25) {
            current.send(++xid, new Request.Bare(OpCode.CLOSE_SESSION));
        } else if (what < 26) {
            tryWrongPassword();
        } else if (what < 27) {
            abandon(choice);
        } else {
            sendRandomRequest(current, chosen);
        }
    }

    /// Sends several requests without waiting, if the client is connected.
    void pipeline(long choice) {
        RecordedConnection current = line;
        if (current != null && current.isOpen() && current.outstanding() <= MAX_OUTSTANDING) {
            RandomGenerator chosen = new SplittableRandom(choice);
            for (int left = 1 + chosen.nextInt(MAX_PIPELINED); left > 0; left--) {
                send(current, generator.nextInPipeline(chosen));
            }
        }
    }

    /// Sends the requests without waiting, if the client is connected.
    void sendAll(Request... requests) {
        RecordedConnection current = line;
        if (current != null && current.isOpen() && current.outstanding() <= MAX_OUTSTANDING) {
            for (Request request : requests) {
                send(current, request);
            }
        }
    }

    /// Leaves a connection while the network delays its last writes and its end, and resumes the session at once.
    void abandon(long choice) {
        RecordedConnection current = line;
        if (current == null || !current.isOpen()) {
            return;
        }
        count("connections abandoned");
        RandomGenerator chosen = new SplittableRandom(choice);
        current.stall();
        for (int left = 1 + chosen.nextInt(3); left > 0; left--) {
            send(current, generator.write(chosen));
        }
        long timeoutNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        current.abandon(chosen.nextLong(timeoutNanos >> chosen.nextInt(5)), chosen.nextLong(timeoutNanos));
        connect();
    }

    /// Writes one of a few large znodes.
    private void writeLarge(RecordedConnection to, RandomGenerator chosen) {
        String path = "/large-" + chosen.nextInt(LARGE_ZNODES);
        byte[] data = new byte[world.largeBytes() / 2 + chosen.nextInt(world.largeBytes())];
        chosen.nextBytes(data);
        to.send(++xid, new Request.Create(OpCode.CREATE, path, null, List.copyOf(Acl.OPEN), 0, 0));
        to.send(++xid, new Request.SetData(path, data, -1));
    }

    void sync() {
        if (line != null && line.isOpen()) {
            syncRoot();
        }
    }

    /// Sends a sync and a read. The replies must reflect all earlier writes and follow their watch events.
    void syncRoot() {
        if (line != null) {
            line.send(++xid, new Request.PathOnly(OpCode.SYNC, "/"));
            line.send(++xid, new Request.Watchable(OpCode.GET_CHILDREN2, "/", false));
        }
    }

    private void sendRandomRequest(RecordedConnection to, RandomGenerator chosen) {
        send(to, generator.next(chosen));
    }

    private void send(RecordedConnection to, Request request) {
        if (request instanceof Request.Auth auth) {
            if (authRequests.stream().noneMatch(known -> Arrays.equals(known.credentials(), auth.credentials()))) {
                authRequests.add(auth);
            }
            to.send(RecordedConnection.AUTH_XID, auth);
        } else {
            to.send(++xid, request);
        }
    }

    private void syncAndRead(RecordedConnection to, RandomGenerator chosen) {
        String path = Paths.any(chosen);
        to.send(++xid, new Request.PathOnly(OpCode.SYNC, path));
        to.send(++xid, new Request.Watchable(OpCode.GET_DATA, path, chosen.nextInt(3) == 0));
    }

    /// Moves to another server, but keeps the old connection open and sends a few more requests on it.
    private void move(RecordedConnection from, RandomGenerator chosen) {
        count("sessions moved");
        if (previous != null) {
            previous.close();
        }
        previous = from;
        connect();
        for (int left = chosen.nextInt(4); left > 0; left--) {
            sendRandomRequest(from, chosen);
        }
        long stayNanos = chosen.nextLong(TimeUnit.MILLISECONDS.toNanos(timeoutMillis));
        world.scheduler().after(stayNanos, () -> {
            if (previous == from) {
                if (chosen.nextBoolean()) {
                    sendRandomRequest(from, chosen);
                }
                from.close();
                previous = null;
            }
        });
    }

    /// Tries to resume this session with a wrong password. The session must not be affected, and the
    /// history checker verifies that the handshake is rejected.
    private void tryWrongPassword() {
        count("handshakes with a wrong password");
        byte[] guess = password.clone();
        guess[random.nextInt(guess.length)] ^= 1;
        ConnectRequest request = new ConnectRequest(0, Zxid.ZERO, wantedTimeoutMillis, session, guess, true, false);
        RecordedConnection attempt = new RecordedConnection(
                world, (accepted, _) -> accepted.close(), number, anyServer(), request, nextConnection());
        world.scheduler().after(thirdOfTimeout(), attempt::close);
    }

    private ServerId anyServer() {
        return world.servers().get(random.nextInt(world.servers().size()));
    }

    private long nextConnection() {
        return number * CONNECTIONS_PER_CLIENT + ++connections;
    }

    // ---- replies

    @Override
    public void onReply(RecordedConnection from, @Nullable Request request, ServerMessage.Reply reply) {
        if (reply.zxid().isAfter(seen)) {
            seen = reply.zxid();
        }
        if (request == null || reply.xid() == RecordedConnection.PING_XID) {
            return;
        }
        world.counters().count(CounterNames.answered(request, reply.error()));
        if (reply.body() instanceof Response.Multi(var results)) {
            boolean whole = results.stream().allMatch(result -> result.error() == ErrorCode.OK);
            count(whole ? "multis that succeeded" : "multis with an error");
        }
        memory.onReply(request, reply.error(), reply.body());
        if (from == line) {
            watches.onReply(request, reply.error());
            if (request.op() == OpCode.CLOSE_SESSION) {
                from.close();
                forgetSession();
                scheduleReconnect(false);
            }
        }
    }

    @Override
    public void onEvent(RecordedConnection from, ServerMessage.Notification notification) {
        count(
                notification.zxid().equals(Zxid.UNKNOWN)
                        ? "events caught up " + notification.type()
                        : "events " + notification.type());
        if (from == line) {
            watches.onEvent(notification.type(), notification.path());
        }
    }

    private void count(String what) {
        world.counters().count("client " + what);
    }

    @Override
    public String toString() {
        String state = line == null
                ? "is not connected"
                : line.isOpen() ? "waits for %d replies".formatted(line.outstanding()) : "waits for its handshake";
        return "client %d of session %s, which has seen %s, %s".formatted(number, session, seen, state);
    }
}
