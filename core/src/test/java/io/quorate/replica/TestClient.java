package io.quorate.replica;

import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ConnectRequest;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Requests;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A client that creates znodes and records which creates were acknowledged.
final class TestClient {
    final List<String> acknowledged = new ArrayList<>();
    final List<ServerMessage> received = new ArrayList<>();
    SessionId session = SessionId.NONE;
    String address = "127.0.0.1";

    /// Of its TLS certificate.
    @Nullable
    String subject;

    int expired;
    int connects;
    int timeoutMillis = 1000;
    int pingReplies;

    /// What the server has reported when it last closed the connection.
    String closedBecause = "";

    private final String name;
    private final Map<Integer, String> inFlight = new HashMap<>();
    private final Map<Integer, Request> sent = new HashMap<>();
    private final List<String> unread = new ArrayList<>();
    private @Nullable ConnectionId connection;
    private TestEnsemble.@Nullable Server server;
    private int xid;
    private int counter;
    boolean readOnly;
    private Zxid seen = Zxid.ZERO;
    private static long connections;

    TestClient(String name) {
        this.name = name;
    }

    boolean isConnected() {
        return connection != null && !session.equals(SessionId.NONE);
    }

    boolean hasLostConnection() {
        return connection == null;
    }

    int lastXid() {
        return xid;
    }

    /// The paths of all creates that were sent, with any result.
    List<String> createdPaths() {
        return sent.values().stream()
                .filter(Request.Create.class::isInstance)
                .map(request -> Objects.requireNonNull(request.path()))
                .toList();
    }

    boolean usesConnection(ConnectionId other) {
        return other.equals(connection);
    }

    void connect(TestEnsemble.Server to) {
        server = to;
        connects++;
        connection = new ConnectionId(++connections);
        inFlight.clear();
        if (to.replica == null) {
            connection = null;
            return;
        }
        to.post(new Event.ClientHandshake(
                connection,
                new ConnectRequest(0, seen, timeoutMillis, session, session.password(), true, readOnly),
                address,
                subject));
    }

    /// Sends on the connection of `other`, to simulate late requests after the session has moved.
    void takeOver(TestClient other) {
        server = other.server;
        connection = other.connection;
        session = other.session;
        xid = other.xid + 1000;
    }

    /// Disconnects without waiting for outstanding replies.
    void disconnect() {
        if (server != null && connection != null) {
            server.post(new Event.ClientDisconnected(connection));
        }
        onConnectionLost();
    }

    void onClosed(String detail) {
        closedBecause = detail;
        onConnectionLost();
    }

    void onConnectionLost() {
        connection = null;
        inFlight.clear();
    }

    /// Loses the connection if it is to the crashed server.
    void onServerCrash(TestEnsemble.Server crashed) {
        if (server == crashed) {
            onConnectionLost();
        }
    }

    void onMessage(ServerMessage message) {
        received.add(message);
        switch (message) {
            case ServerMessage.Handshake(var response) -> {
                if (response.timeoutMillis() == 0) {
                    expired++;
                    session = SessionId.NONE;
                    connection = null;
                } else {
                    session = response.session();
                }
            }
            case ServerMessage.Reply(int replyXid, Zxid zxid, ErrorCode error, Response _) -> {
                if (zxid.isAfter(seen)) {
                    seen = zxid;
                }
                Request request = sent.get(replyXid);
                if (request == null) {
                    pingReplies++;
                } else {
                    String target = request.path() == null ? "" : " " + request.path();
                    unread.add(request.op() + target + ": " + error);
                }
                String path = inFlight.remove(replyXid);
                if (path != null && error == ErrorCode.OK) {
                    acknowledged.add(path);
                }
            }
            case ServerMessage.Notification event -> unread.add("event " + event.type() + " " + event.path());
        }
    }

    /// The replies and watch events since the last call, such as `CREATE /a: OK` and `event CREATED /a`.
    List<String> read() {
        List<String> lines = List.copyOf(unread);
        unread.clear();
        return lines;
    }

    List<ServerMessage.Reply> replies() {
        return received.stream()
                .filter(ServerMessage.Reply.class::isInstance)
                .map(ServerMessage.Reply.class::cast)
                .toList();
    }

    Optional<ServerMessage.Reply> replyTo(int requestXid) {
        return replies().stream().filter(reply -> reply.xid() == requestXid).findFirst();
    }

    int inFlight() {
        return inFlight.size();
    }

    void createMany(int count) {
        for (int i = 0; i < count; i++) {
            create();
        }
    }

    void create() {
        create("/" + name + "-" + ++counter, 0);
    }

    void create(String path, int flags) {
        inFlight.put(send(Requests.create(path, new byte[] {1}, flags)), path);
    }

    void create(String path) {
        create(path, 0);
    }

    int setData(String path) {
        return send(new Request.SetData(path, new byte[] {2}, -1));
    }

    int exists(String path) {
        return send(Requests.exists(path, false));
    }

    void watch(String path) {
        send(Requests.exists(path, true));
    }

    /// Sets a persistent, recursive watch.
    void watchAll() {
        send(new Request.WatchSelection(OpCode.ADD_WATCH, "/", 1));
    }

    int sync() {
        return send(Requests.sync("/"));
    }

    /// The data version in the reply to an exists or a setData.
    int versionIn(int requestXid) {
        return ((Response.StatOnly) replyTo(requestXid).orElseThrow().body())
                .stat()
                .version();
    }

    int send(Request request) {
        sent.put(xid + 1, request);
        Objects.requireNonNull(server)
                .post(new Event.ClientRequest(Objects.requireNonNull(connection), ++xid, request));
        return xid;
    }

    void ping() {
        Objects.requireNonNull(server)
                .post(new Event.ClientRequest(Objects.requireNonNull(connection), -2, new Request.Bare(OpCode.PING)));
    }
}
