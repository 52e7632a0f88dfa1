package io.quorate.simulation.client;

import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ConnectRequest;
import io.quorate.protocol.client.ConnectResponse;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A client that allows read-only mode. Visits random servers for a few reads each, and resumes its session if
/// it has one. On a read-only server it also tries writes, which must fail.
public final class ReadOnlyClient implements RecordedConnection.Listener {
    /// Other clients have lower numbers.
    private static final int FIRST_NUMBER = 100;

    private static final long CONNECTIONS_PER_CLIENT = 1L << 32;
    private static final int SESSION_TICKS = 6;
    private static final int MAX_STAY_TICKS = 4;
    private static final int MAX_REQUESTS = 6;
    private static final int MAX_REJECTIONS = 3;

    private final int number;
    private final ClientEnvironment world;
    private final RandomGenerator random;
    private SessionId session = SessionId.NONE;
    private byte[] password = new byte[16];
    private Zxid seen = Zxid.ZERO;
    private int xid;
    private int rejections;
    private long connections;
    private boolean stopped;
    private @Nullable RecordedConnection line;

    /// @param which the number among the read-only clients, from 1
    public ReadOnlyClient(int which, ClientEnvironment world, RandomGenerator random) {
        this.number = FIRST_NUMBER + which;
        this.world = world;
        this.random = random;
    }

    public void start() {
        connectLater();
    }

    /// Disconnects permanently.
    public void end() {
        stopped = true;
        disconnect();
    }

    private void connectLater() {
        world.scheduler().after(ticks(MAX_STAY_TICKS), this::connect);
    }

    private long ticks(int maxTicks) {
        return 1 + random.nextLong(TimeUnit.MILLISECONDS.toNanos((long) maxTicks * world.tickMillis()));
    }

    private void connect() {
        if (stopped) {
            return;
        }
        ServerId server = world.servers().get(random.nextInt(world.servers().size()));
        int timeoutMillis = SESSION_TICKS * world.tickMillis();
        ConnectRequest request = new ConnectRequest(0, seen, timeoutMillis, session, password, true, true);
        long connection = number * CONNECTIONS_PER_CLIENT + ++connections;
        RecordedConnection opened = new RecordedConnection(world, this, number, server, request, connection);
        line = opened;
        world.scheduler().after(ticks(MAX_STAY_TICKS), () -> {
            if (line == opened) {
                disconnect();
                connectLater();
            }
        });
    }

    private void disconnect() {
        if (line != null) {
            line.close();
            line = null;
        }
    }

    private void forgetSession() {
        session = SessionId.NONE;
        password = new byte[16];
        seen = Zxid.ZERO;
        rejections = 0;
    }

    @Override
    public void onHandshake(RecordedConnection from, ServerMessage.Handshake handshake) {
        ConnectResponse response = handshake.response();
        if (response.timeoutMillis() <= 0) {
            forgetSession();
            return;
        }
        rejections = 0;
        session = response.session();
        password = response.password();
        world.counters()
                .count(
                        response.readOnly()
                                ? "read-only clients accepted without a leader"
                                : "read-only clients accepted");
        for (int left = 1 + random.nextInt(MAX_REQUESTS); left > 0; left--) {
            boolean triesWrite = response.readOnly() && random.nextInt(4) == 0;
            from.send(++xid, triesWrite ? write() : RequestGenerator.read(random));
        }
    }

    private Request write() {
        String path = Paths.any(random);
        return random.nextBoolean()
                ? new Request.PathOnly(OpCode.SYNC, path)
                : new Request.Create(OpCode.CREATE, path, new byte[0], Acl.OPEN, 0, 0);
    }

    @Override
    public void onReply(RecordedConnection from, @Nullable Request request, ServerMessage.Reply reply) {
        seen = Zxid.max(seen, reply.zxid());
    }

    @Override
    public void onEvent(RecordedConnection from, ServerMessage.Notification notification) {
        world.counters().count("client events for read-only clients");
    }

    @Override
    public void onConnectionLost(RecordedConnection from) {
        if (line != from) {
            return;
        }
        line = null;
        if (!from.wasOpen() && ++rejections >= MAX_REJECTIONS) {
            forgetSession();
        }
        connectLater();
    }
}
