package io.quorate.simulation.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.ZnodePath;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ConnectRequest;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.replica.fairness.ClientRule;
import io.quorate.simulation.world.OperatorView;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A super user that reconfigures the ensemble or limits clients. Opens a session on a random server for each change,
/// and retries on other servers until it gets a reply.
public final class Operator {
    /// The operator's client number.
    private static final int NUMBER = 0;

    private static final int ATTEMPTS = 5;
    private static final int MAX_CLIENTS = 12;
    private static final int TIMEOUT_TICKS = 10;
    private static final int SESSION_TICKS = 5;
    private static final String CONFIG = "/zookeeper/config";

    private final ClientEnvironment world;
    private final OperatorView operatorView;
    private final RandomGenerator random;
    private long connections;

    public Operator(ClientEnvironment world, OperatorView operatorView, RandomGenerator random) {
        this.world = world;
        this.operatorView = operatorView;
        this.random = random;
    }

    public OperatorView operatorView() {
        return operatorView;
    }

    /// @param wanted builds the request once a session is open
    public void reconfigure(Supplier<Request.Reconfig> wanted) {
        new Attempt(wanted, ATTEMPTS).begin();
    }

    /// Limits all clients by their addresses.
    public void limit(int perSecond) {
        List<ClientRule> rules = IntStream.rangeClosed(1, MAX_CLIENTS)
                .flatMap(client -> IntStream.of(client, LockClient.FIRST_NUMBER + client))
                .mapToObj(client -> new ClientRule(ClientRule.Action.LIMIT, "ip:10.0.0." + client, perSecond, 0, 0))
                .toList();
        List<Request> creates = List.of(
                create(ZnodePath.CLIENT_RULES),
                create(ClientRule.PATH),
                new Request.SetData(ClientRule.PATH, ClientRule.encode(rules), 0));
        new Attempt(() -> new Request.Multi(OpCode.MULTI, creates), ATTEMPTS).begin();
    }

    private static Request create(String path) {
        return new Request.Create(OpCode.CREATE, path, new byte[0], List.copyOf(Acl.READ_ONLY), 0, 0);
    }

    private final class Attempt implements RecordedConnection.Listener {
        private final Supplier<? extends Request> wanted;
        private final int attemptsLeft;
        private int xid;
        private boolean done;

        Attempt(Supplier<? extends Request> wanted, int attemptsLeft) {
            this.wanted = wanted;
            this.attemptsLeft = attemptsLeft;
        }

        void begin() {
            ServerId server = world.servers().get(random.nextInt(world.servers().size()));
            ConnectRequest request = new ConnectRequest(
                    0, Zxid.ZERO, SESSION_TICKS * world.tickMillis(), SessionId.NONE, new byte[16], true, false);
            RecordedConnection line = new RecordedConnection(world, this, NUMBER, server, request, ++connections);
            world.scheduler().after(TimeUnit.MILLISECONDS.toNanos((long) TIMEOUT_TICKS * world.tickMillis()), () -> {
                if (!done) {
                    line.close();
                    onConnectionLost(line);
                }
            });
        }

        @Override
        public void onHandshake(RecordedConnection line, ServerMessage.Handshake handshake) {
            if (!operatorView.mayReconfigure()) {
                line.close();
                onConnectionLost(line);
                return;
            }
            line.send(RecordedConnection.AUTH_XID, new Request.Auth(0, "digest", "super:super".getBytes(UTF_8)));
            line.send(++xid, new Request.Watchable(OpCode.GET_DATA, CONFIG, random.nextInt(8) == 0));
            line.send(++xid, wanted.get());
            if (random.nextBoolean()) {
                line.send(++xid, new Request.Watchable(OpCode.GET_DATA, CONFIG, false));
            }
            line.send(++xid, new Request.Bare(OpCode.CLOSE_SESSION));
        }

        @Override
        public void onReply(RecordedConnection line, @Nullable Request request, ServerMessage.Reply reply) {
            if (request instanceof Request.Reconfig || request instanceof Request.Multi) {
                done = true;
                world.counters().count(CounterNames.answered(request, reply.error()));
            }
            if (request != null && request.op() == OpCode.CLOSE_SESSION) {
                line.close();
            }
        }

        @Override
        public void onEvent(RecordedConnection line, ServerMessage.Notification notification) {
            world.counters().count("client events for operators");
        }

        @Override
        public void onConnectionLost(RecordedConnection line) {
            if (!done && attemptsLeft > 1) {
                done = true;
                long pause = 1 + random.nextLong(TimeUnit.MILLISECONDS.toNanos(world.tickMillis()));
                world.scheduler().after(pause, new Attempt(wanted, attemptsLeft - 1)::begin);
            }
        }
    }
}
