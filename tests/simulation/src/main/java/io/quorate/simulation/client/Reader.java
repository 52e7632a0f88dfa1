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
public final class Reader implements Line.Owner {
    /// Other clients have lower numbers.
    private static final int FIRST_NUMBER = 100;

    private static final long CONNECTIONS_PER_CLIENT = 1L << 32;
    private static final int SESSION_TICKS = 6;
    private static final int LONGEST_STAY_TICKS = 4;
    private static final int MOST_QUESTIONS = 6;
    private static final int PATIENCE = 3;

    private final int number;
    private final Surroundings world;
    private final RandomGenerator random;
    private SessionId session = SessionId.NONE;
    private byte[] password = new byte[16];
    private Zxid seen = Zxid.ZERO;
    private int xid;
    private int turnedAway;
    private long connections;
    private boolean over;
    private @Nullable Line line;

    /// @param which the number among the read-only clients, from 1
    public Reader(int which, Surroundings world, RandomGenerator random) {
        this.number = FIRST_NUMBER + which;
        this.world = world;
        this.random = random;
    }

    public void start() {
        comeLater();
    }

    /// Disconnects permanently.
    public void end() {
        over = true;
        leave();
    }

    private void comeLater() {
        world.timeline().after(ticks(LONGEST_STAY_TICKS), this::come);
    }

    private long ticks(int most) {
        return 1 + random.nextLong(TimeUnit.MILLISECONDS.toNanos((long) most * world.tickMillis()));
    }

    private void come() {
        if (over) {
            return;
        }
        ServerId server = world.servers().get(random.nextInt(world.servers().size()));
        int timeoutMillis = SESSION_TICKS * world.tickMillis();
        ConnectRequest request = new ConnectRequest(0, seen, timeoutMillis, session, password, true, true);
        long connection = number * CONNECTIONS_PER_CLIENT + ++connections;
        Line dialled = new Line(world, this, number, server, request, connection);
        line = dialled;
        world.timeline().after(ticks(LONGEST_STAY_TICKS), () -> {
            if (line == dialled) {
                leave();
                comeLater();
            }
        });
    }

    private void leave() {
        if (line != null) {
            line.close();
            line = null;
        }
    }

    private void forgetSession() {
        session = SessionId.NONE;
        password = new byte[16];
        seen = Zxid.ZERO;
        turnedAway = 0;
    }

    @Override
    public void welcomed(Line from, ServerMessage.Handshake handshake) {
        ConnectResponse response = handshake.response();
        if (response.timeoutMillis() <= 0) {
            forgetSession();
            return;
        }
        turnedAway = 0;
        session = response.session();
        password = response.password();
        world.tally()
                .count(
                        response.readOnly()
                                ? "read-only clients accepted without a leader"
                                : "read-only clients accepted");
        for (int left = 1 + random.nextInt(MOST_QUESTIONS); left > 0; left--) {
            boolean inVain = response.readOnly() && random.nextInt(4) == 0;
            from.ask(++xid, inVain ? write() : Repertoire.read(random));
        }
    }

    private Request write() {
        String path = Paths.any(random);
        return random.nextBoolean()
                ? new Request.PathOnly(OpCode.SYNC, path)
                : new Request.Create(OpCode.CREATE, path, new byte[0], Acl.OPEN, 0, 0);
    }

    @Override
    public void answered(Line from, @Nullable Request request, ServerMessage.Reply reply) {
        seen = Zxid.max(seen, reply.zxid());
    }

    @Override
    public void notified(Line from, ServerMessage.Notification notification) {
        world.tally().count("client events for read-only clients");
    }

    @Override
    public void lost(Line from) {
        if (line != from) {
            return;
        }
        line = null;
        if (!from.wasOpen() && ++turnedAway >= PATIENCE) {
            forgetSession();
        }
        comeLater();
    }
}
