package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.Identity;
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
import io.quorate.simulation.client.RecordedConnection;
import io.quorate.zab.quorum.Member;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A scripted client with blocking operations. All its replies are checked. It sends pings, but does not
/// reconnect by itself.
final class ScriptedClient implements RecordedConnection.Listener {
    private static final int EPHEMERAL = 1;
    private static final long CONNECTIONS_PER_CLIENT = 1L << 32;
    private static final long RETRY_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /// A request that has been sent.
    final class Pending {
        private ServerMessage.@Nullable Reply reply;
        private final RecordedConnection line;

        private Pending(RecordedConnection line) {
            this.line = line;
        }

        boolean isAnswered() {
            return reply != null;
        }

        /// Whether the connection was lost before the reply.
        boolean isLost() {
            return reply == null && line != current;
        }

        /// Waits for the reply.
        ServerMessage.Reply await() {
            scenario.until("a client has its reply", () -> {
                if (isLost()) {
                    throw new AssertionError("the connection was lost before the reply");
                }
                return isAnswered();
            });
            return Objects.requireNonNull(reply);
        }
    }

    private final Scenario scenario;
    private final int number;
    private final int timeoutMillis;
    private final ArrayDeque<Pending> pending = new ArrayDeque<>();
    private SessionId session = SessionId.NONE;
    private byte[] password = new byte[16];
    private Zxid seen = Zxid.ZERO;
    private long connections;
    private int xid;
    private long connectStartedNanos;
    private boolean expired;
    private boolean allowReadOnly;
    private @Nullable RecordedConnection current;

    ScriptedClient(Scenario scenario, int number, int timeoutMillis) {
        this.scenario = scenario;
        this.number = number;
        this.timeoutMillis = timeoutMillis;
    }

    // ---- connections

    /// Connects to a server without waiting. Resumes the session, if there is one.
    void startConnecting(int server) {
        disconnect();
        pending.clear();
        ConnectRequest request = new ConnectRequest(0, seen, timeoutMillis, session, password, true, allowReadOnly);
        long connection = number * CONNECTIONS_PER_CLIENT + ++connections;
        connectStartedNanos = scenario.world().scheduler().nowNanos();
        RecordedConnection line =
                new RecordedConnection(scenario.environment(), this, number, new ServerId(server), request, connection);
        current = line;
        schedulePings(line);
    }

    /// Allows read-only mode from now on.
    ScriptedClient allowReadOnly() {
        allowReadOnly = true;
        return this;
    }

    /// Connects to a server, and retries until the session is accepted or expired.
    ScriptedClient connectTo(int server) {
        startConnecting(server);
        scenario.until("a client is accepted by server " + server, () -> {
            boolean mayTryAgain = scenario.world().scheduler().nowNanos() - connectStartedNanos > RETRY_INTERVAL_NANOS;
            if (current == null && !expired && mayTryAgain) {
                startConnecting(server);
            }
            return isConnected() || expired;
        });
        return this;
    }

    private void schedulePings(RecordedConnection line) {
        scenario.world().scheduler().after(TimeUnit.MILLISECONDS.toNanos(timeoutMillis) / 3, () -> {
            if (line == current) {
                if (line.isOpen()) {
                    line.ping();
                }
                schedulePings(line);
            }
        });
    }

    boolean isConnected() {
        return current != null && current.isOpen();
    }

    /// Whether a server has reported the session as expired.
    boolean isExpired() {
        return expired;
    }

    SessionId session() {
        return session;
    }

    /// Closes the connection without closing the session.
    void disconnect() {
        if (current != null) {
            current.close();
            current = null;
        }
    }

    /// Sends a create that the network delays, and leaves the connection without the server noticing.
    void abandonWithCreate(String path, long delaySeconds) {
        RecordedConnection line = Objects.requireNonNull(current, "the client is not connected");
        line.stall();
        createAsync(path);
        line.abandon(TimeUnit.SECONDS.toNanos(delaySeconds), TimeUnit.DAYS.toNanos(1));
        current = null;
    }

    /// Closes the session.
    void closeSession() {
        call(new Request.Bare(OpCode.CLOSE_SESSION));
        disconnect();
    }

    // ---- requests

    Pending send(Request request) {
        RecordedConnection line = Objects.requireNonNull(current, "the client is not connected");
        Pending told = new Pending(line);
        pending.add(told);
        line.send(++xid, request);
        return told;
    }

    ServerMessage.Reply call(Request request) {
        return send(request).await();
    }

    private ServerMessage.Reply succeed(Request request) {
        ServerMessage.Reply reply = call(request);
        assertThat(reply.error()).as(request.toString()).isEqualTo(ErrorCode.OK);
        return reply;
    }

    static Request createRequest(String path, int flags) {
        return new Request.Create(
                OpCode.CREATE, path, path.getBytes(StandardCharsets.UTF_8), new ArrayList<>(Acl.OPEN), flags, 0);
    }

    Zxid create(String path) {
        return succeed(createRequest(path, 0)).zxid();
    }

    Zxid create(String path, Acl acl) {
        return succeed(new Request.Create(OpCode.CREATE, path, new byte[0], List.of(acl), 0, 0))
                .zxid();
    }

    Zxid createEphemeral(String path) {
        return succeed(createRequest(path, EPHEMERAL)).zxid();
    }

    /// Sends a create without waiting.
    Pending createAsync(String path) {
        return send(createRequest(path, 0));
    }

    /// Sends a reconfiguration as the super user, without waiting.
    ///
    /// @param leaving the ids of the servers to remove, separated by commas
    /// @param joining the ids of the servers to add as voters
    Pending reconfigureAsync(@Nullable String leaving, int... joining) {
        logInAsSuperUser();
        List<String> lines = new ArrayList<>();
        for (int server : joining) {
            Member member = scenario.world().operatorView().member(new ServerId(server), Member.Role.PARTICIPANT);
            lines.add("server." + server + "=" + member.specification());
        }
        return send(new Request.Reconfig(lines.isEmpty() ? null : String.join(",", lines), leaving, null, -1));
    }

    void logInAsSuperUser() {
        RecordedConnection line = Objects.requireNonNull(current, "the client is not connected");
        line.send(
                RecordedConnection.AUTH_XID,
                new Request.Auth(0, "digest", "super:super".getBytes(StandardCharsets.UTF_8)));
    }

    Zxid delete(String path) {
        return succeed(new Request.Delete(path, -1)).zxid();
    }

    Zxid set(String path, String text) {
        return succeed(new Request.SetData(path, text.getBytes(StandardCharsets.UTF_8), -1))
                .zxid();
    }

    Zxid multi(Request... operations) {
        return succeed(new Request.Multi(OpCode.MULTI, List.of(operations))).zxid();
    }

    boolean exists(String path) {
        return stat(path, false) != null;
    }

    /// Null if there is no such znode.
    @Nullable
    Stat stat(String path, boolean watch) {
        ServerMessage.Reply reply = call(new Request.Watchable(OpCode.EXISTS, path, watch));
        return reply.body() instanceof Response.StatOnly(Stat stat) ? stat : null;
    }

    List<String> children(String path, boolean watch) {
        ServerMessage.Reply reply = succeed(new Request.Watchable(OpCode.GET_CHILDREN, path, watch));
        return reply.body() instanceof Response.Names(var names) ? names : List.of();
    }

    Pending syncAsync() {
        return send(new Request.PathOnly(OpCode.SYNC, "/"));
    }

    void sync() {
        syncAsync().await();
    }

    static Acl digestAcl(String user) {
        return new Acl(Acl.ALL, new Identity("digest", user));
    }

    // ---- receiving

    @Override
    public void onHandshake(RecordedConnection line, ServerMessage.Handshake handshake) {
        if (line != current) {
            return;
        }
        ConnectResponse response = handshake.response();
        if (response.timeoutMillis() <= 0) {
            expired = true;
            disconnect();
            return;
        }
        session = response.session();
        password = response.password();
    }

    @Override
    public void onReply(RecordedConnection line, @Nullable Request request, ServerMessage.Reply reply) {
        if (line != current) {
            return;
        }
        seen = reply.zxid().isAfter(seen) ? reply.zxid() : seen;
        if (reply.xid() > 0) {
            Pending answered = pending.poll();
            if (answered != null) {
                answered.reply = reply;
            }
        }
    }

    @Override
    public void onConnectionLost(RecordedConnection line) {
        if (line == current) {
            current = null;
        }
    }
}
