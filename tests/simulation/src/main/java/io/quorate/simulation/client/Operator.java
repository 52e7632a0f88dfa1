package io.quorate.simulation.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ConnectRequest;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.simulation.world.Roster;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A super user that reconfigures the ensemble. Opens a session on a random server for each change, and retries
/// on other servers until it gets a reply.
public final class Operator {
    /// The operator's client number.
    private static final int NUMBER = 0;

    private static final int ATTEMPTS = 5;
    private static final int PATIENCE_TICKS = 10;
    private static final int SESSION_TICKS = 5;
    private static final String CONFIG = "/zookeeper/config";

    private final Surroundings world;
    private final Roster roster;
    private final RandomGenerator random;
    private long connections;

    public Operator(Surroundings world, Roster roster, RandomGenerator random) {
        this.world = world;
        this.roster = roster;
        this.random = random;
    }

    public Roster roster() {
        return roster;
    }

    /// @param wanted builds the request once a session is open
    public void ask(Supplier<Request.Reconfig> wanted) {
        new Attempt(wanted, ATTEMPTS).begin();
    }

    private final class Attempt implements Line.Owner {
        private final Supplier<Request.Reconfig> wanted;
        private final int attemptsLeft;
        private int xid;
        private boolean over;

        Attempt(Supplier<Request.Reconfig> wanted, int attemptsLeft) {
            this.wanted = wanted;
            this.attemptsLeft = attemptsLeft;
        }

        void begin() {
            ServerId server = world.servers().get(random.nextInt(world.servers().size()));
            ConnectRequest request = new ConnectRequest(
                    0, Zxid.ZERO, SESSION_TICKS * world.tickMillis(), SessionId.NONE, new byte[16], true, false);
            Line line = new Line(world, this, NUMBER, server, request, ++connections);
            world.timeline().after(TimeUnit.MILLISECONDS.toNanos((long) PATIENCE_TICKS * world.tickMillis()), () -> {
                if (!over) {
                    line.close();
                    lost(line);
                }
            });
        }

        @Override
        public void welcomed(Line line, ServerMessage.Handshake handshake) {
            if (!roster.areMembersWhole()) {
                line.close();
                lost(line);
                return;
            }
            line.ask(Line.AUTH_XID, new Request.Auth(0, "digest", "super:super".getBytes(UTF_8)));
            line.ask(++xid, new Request.Watchable(OpCode.GET_DATA, CONFIG, random.nextInt(8) == 0));
            line.ask(++xid, wanted.get());
            if (random.nextBoolean()) {
                line.ask(++xid, new Request.Watchable(OpCode.GET_DATA, CONFIG, false));
            }
            line.ask(++xid, new Request.Bare(OpCode.CLOSE_SESSION));
        }

        @Override
        public void answered(Line line, @Nullable Request request, ServerMessage.Reply reply) {
            if (request instanceof Request.Reconfig) {
                over = true;
                world.tally().count(Names.answered(request, reply.error()));
            }
            if (request != null && request.op() == OpCode.CLOSE_SESSION) {
                line.close();
            }
        }

        @Override
        public void notified(Line line, ServerMessage.Notification notification) {
            world.tally().count("client events for operators");
        }

        @Override
        public void lost(Line line) {
            if (!over && attemptsLeft > 1) {
                over = true;
                long pause = 1 + random.nextLong(TimeUnit.MILLISECONDS.toNanos(world.tickMillis()));
                world.timeline().after(pause, new Attempt(wanted, attemptsLeft - 1)::begin);
            }
        }
    }
}
