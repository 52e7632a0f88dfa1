package io.quorate.simulation.client;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Stat;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ConnectRequest;
import io.quorate.protocol.client.ConnectResponse;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// An application that waits for a lock and then only holds it, with the timing of a stock client. Like Curator's and
/// kazoo's locks, it owns the lock while it is connected. It dies now and then, and starts again with a new session.
public final class LockClient implements RecordedConnection.Listener {
    /// What the application experiences.
    public interface Observer {
        /// The client has an ephemeral znode, and takes this message as proof that it still has.
        void onMessage(SessionId session, int timeoutMillis);

        void onAcquired(LockClient client);

        void onDisconnected(LockClient client);

        void onExpired(LockClient client);

        void onDeath(SessionId session, int timeoutMillis);
    }

    /// Other clients have lower numbers.
    static final int FIRST_NUMBER = 200;

    private static final long CONNECTIONS_PER_CLIENT = 1L << 32;
    private static final String LOCK = "/lock";
    private static final int EPHEMERAL = 1;
    private static final int MAX_LIFE_TICKS = 40;

    /// The holder sends these just before it dies. Under a limit, they wait for much longer than its timeout.
    private static final int LAST_REQUESTS = 40;
    /// This client writes where the others ping.
    private static final int WRITER = 4;

    private final int number;
    private final ClientEnvironment world;
    private final RandomGenerator random;
    private final Observer observer;
    private final int timeoutMillis;

    /// kazoo waits for the reply to a ping only until the next one is due, and pings up to 400 ms early.
    private final boolean isKazoo;

    private final boolean writes;

    private SessionId session = SessionId.NONE;
    private byte[] password = new byte[16];
    private Zxid seen = Zxid.ZERO;
    private int xid;
    private int server;
    private long connections;
    private boolean ownsLock;
    private boolean isRegistered;
    private int writesInFlight;
    private boolean hasEnded;
    private @Nullable RecordedConnection line;

    /// @param which the number among the lock clients, from 1
    public LockClient(int which, ClientEnvironment world, RandomGenerator random, Observer observer) {
        number = FIRST_NUMBER + which;
        this.world = world;
        this.random = random;
        this.observer = observer;
        int[] ticks = {2, 2, 3, 10};
        timeoutMillis = ticks[random.nextInt(ticks.length)] * world.tickMillis();
        writes = which == WRITER;
        isKazoo = !writes && random.nextBoolean();
        server = random.nextInt(world.servers().size());
    }

    public void start() {
        connectLater();
        world.scheduler().after(ticksNanos(2) + random.nextLong(ticksNanos(MAX_LIFE_TICKS)), this::die);
    }

    /// Disconnects permanently.
    public void end() {
        hasEnded = true;
        if (line != null) {
            line.close();
            line = null;
        }
    }

    public boolean ownsLock() {
        return ownsLock && line != null;
    }

    /// Whether the last connection has an unanswered write, behind which its pings wait.
    public boolean isWriting() {
        return writesInFlight > 0;
    }

    /// The server of the last connection.
    public ServerId server() {
        return world.servers().get(server);
    }

    /// Whether it may wait for less than half a tick for the reply to a ping.
    public boolean isImpatient() {
        return isKazoo && timeoutMillis <= 2 * world.tickMillis();
    }

    /// A killed process closes its connection. A lost machine leaves it open.
    private void die() {
        if (hasEnded) {
            return;
        }
        if (line != null) {
            for (int i = 0; i < LAST_REQUESTS && ownsLock(); i++) {
                look(line);
            }
            line.abandon(0, random.nextBoolean() ? 0 : ticksNanos(MAX_LIFE_TICKS));
            line = null;
        }
        if (!session.equals(SessionId.NONE)) {
            observer.onDeath(session, timeoutMillis);
        }
        forgetSession();
        start();
    }

    private void forgetSession() {
        session = SessionId.NONE;
        password = new byte[16];
        seen = Zxid.ZERO;
        ownsLock = false;
        isRegistered = false;
    }

    // ---- the connection

    private void connectLater() {
        world.scheduler().after(random.nextLong(ticksNanos(1) / 4), () -> {
            if (line == null && !hasEnded) {
                server = (server + 1) % world.servers().size();
                ConnectRequest request = new ConnectRequest(0, seen, timeoutMillis, session, password, true, false);
                long connection = number * CONNECTIONS_PER_CLIENT + ++connections;
                line = new RecordedConnection(world, this, number, server(), request, connection);
                monitor(line);
            }
        });
    }

    private void monitor(RecordedConnection monitored) {
        long thirdNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMillis) / 3;
        long pingNanos = thirdNanos - (isKazoo ? random.nextLong(ticksNanos(1) / 5) : 0);
        long patienceNanos = monitored.isOpen() ? 2 * thirdNanos : thirdNanos;
        long dueNanos = Math.min(monitored.sentNanos() + pingNanos, monitored.receivedNanos() + patienceNanos);
        world.scheduler().at(dueNanos, () -> {
            if (line != monitored) {
                return;
            }
            long now = world.scheduler().nowNanos();
            boolean isPingDue = now - monitored.sentNanos() >= pingNanos;
            boolean isWaiting = monitored.outstanding() > 0 && monitored.receivedNanos() < monitored.sentNanos();
            if (now - monitored.receivedNanos() >= 2 * thirdNanos
                    || (isPingDue && (!monitored.isOpen() || (isKazoo && isWaiting)))) {
                monitored.close();
                onConnectionLost(monitored);
                return;
            }
            if (isPingDue && writes) {
                writesInFlight++;
                monitored.send(++xid, new Request.SetData("/", new byte[0], -1));
            } else if (isPingDue) {
                monitored.ping();
            }
            monitor(monitored);
        });
    }

    private long ticksNanos(int ticks) {
        return TimeUnit.MILLISECONDS.toNanos((long) ticks * world.tickMillis());
    }

    @Override
    public void onHandshake(RecordedConnection from, ServerMessage.Handshake handshake) {
        ConnectResponse response = handshake.response();
        if (response.timeoutMillis() <= 0) {
            observer.onExpired(this);
            from.close();
            line = null;
            forgetSession();
            connectLater();
            return;
        }
        session = response.session();
        password = response.password();
        writesInFlight = 0;
        onMessage();
        if (!isRegistered && number % 2 == 1) {
            // As in the queue of a lock. The other clients own nothing while they wait.
            create(from, LOCK + "-" + session);
        }
        look(from);
    }

    @Override
    public void onConnectionLost(RecordedConnection from) {
        if (from.wasOpen()) {
            observer.onDisconnected(this);
        }
        line = null;
        ownsLock = false;
        connectLater();
    }

    // ---- the lock

    private void onMessage() {
        if (isRegistered) {
            observer.onMessage(session, timeoutMillis);
        }
    }

    private void create(RecordedConnection on, String path) {
        writesInFlight++;
        on.send(++xid, new Request.Create(OpCode.CREATE, path, new byte[0], Acl.OPEN, EPHEMERAL, 0));
    }

    private void look(RecordedConnection on) {
        on.send(++xid, new Request.Watchable(OpCode.EXISTS, LOCK, true));
    }

    @Override
    public void onReply(RecordedConnection from, @Nullable Request request, ServerMessage.Reply reply) {
        writesInFlight -= request != null && request.op().kind() == OpCode.Kind.WRITE ? 1 : 0;
        isRegistered |= request instanceof Request.Create && reply.error() == ErrorCode.OK;
        onMessage();
        seen = Zxid.max(seen, reply.zxid());
        if (reply.body() instanceof Response.StatOnly(Stat stat) && stat.ephemeralOwner() == session.value()) {
            ownsLock = true;
            observer.onAcquired(this);
        } else if (reply.error() == ErrorCode.NO_NODE) {
            // The watch reports the result.
            create(from, LOCK);
        }
    }

    @Override
    public void onEvent(RecordedConnection from, ServerMessage.Notification notification) {
        look(from);
    }

    @Override
    public String toString() {
        return "%s client %d (session %s of %d ms)"
                .formatted(isKazoo ? "kazoo" : "Java", number, session, timeoutMillis);
    }
}
