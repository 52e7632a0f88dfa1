package io.quorate.simulation.client;

import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.protocol.client.ConnectRequest;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.simulation.history.ClientEvent;
import io.quorate.simulation.world.ClientNetwork;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The client's side of one connection. Records all requests and replies.
public final class RecordedConnection implements ClientNetwork.Listener {
    public static final int PING_XID = -2;
    public static final int AUTH_XID = -4;

    /// Receives the server's messages.
    public interface Listener {
        void onHandshake(RecordedConnection line, ServerMessage.Handshake handshake);

        /// @param request the oldest outstanding request; null for an auth reply, or if there is none
        default void onReply(RecordedConnection line, @Nullable Request request, ServerMessage.Reply reply) {}

        default void onEvent(RecordedConnection line, ServerMessage.Notification notification) {}

        default void onConnectionLost(RecordedConnection line) {}
    }

    private record Outstanding(int xid, Request request) {}

    private final ClientEnvironment world;
    private final Listener listener;
    private final long number;
    private final ClientNetwork.Connection connection;
    private final ArrayDeque<Outstanding> outstanding = new ArrayDeque<>();
    private @Nullable ArrayDeque<Outstanding> delayed;
    private boolean isOpen;
    private boolean isClosed;
    private long receivedNanos;
    private long sentNanos;

    public RecordedConnection(
            ClientEnvironment world,
            Listener listener,
            int client,
            ServerId server,
            ConnectRequest request,
            long number) {
        this.world = world;
        this.listener = listener;
        this.number = number;
        receivedNanos = world.scheduler().nowNanos();
        sentNanos = receivedNanos;
        world.recorder().record(new ClientEvent.Connecting(number, receivedNanos, client, server, request));
        connection = world.ports().connect(client, server, this);
        connection.handshake(request);
    }

    // ---- sending

    public void send(int xid, Request request) {
        if (isClosed) {
            return;
        }
        sentNanos = world.scheduler().nowNanos();
        world.recorder().record(new ClientEvent.RequestSent(number, sentNanos, xid, request));
        if (!(request instanceof Request.Auth)) {
            outstanding.add(new Outstanding(xid, request));
        }
        if (delayed == null) {
            connection.request(xid, request);
        } else {
            delayed.add(new Outstanding(xid, request));
        }
    }

    /// From now on, the network delays all requests. They arrive only after {@link #abandon}.
    public void stall() {
        delayed = new ArrayDeque<>();
    }

    /// Closes the connection without the server noticing. The owner is not called after this.
    ///
    /// @param requestsNanos the delay of the requests since {@link #stall}
    /// @param closeNanos the further delay until the server learns that the connection is closed
    public void abandon(long requestsNanos, long closeNanos) {
        if (isClosed) {
            return;
        }
        markClosed();
        List<Outstanding> late = delayed == null ? List.of() : List.copyOf(delayed);
        world.scheduler().after(requestsNanos, () -> {
            late.forEach(asked -> connection.request(asked.xid(), asked.request()));
            world.scheduler().after(closeNanos, connection::close);
        });
    }

    public void ping() {
        send(PING_XID, new Request.Bare(OpCode.PING));
    }

    /// The owner is not called after this.
    public void close() {
        if (!isClosed) {
            connection.close();
            markClosed();
        }
    }

    public boolean isOpen() {
        return isOpen && !isClosed;
    }

    /// Whether the handshake succeeded.
    boolean wasOpen() {
        return isOpen;
    }

    public int outstanding() {
        return outstanding.size();
    }

    /// Whether the connection is open and only pings are outstanding.
    boolean isIdle() {
        return isOpen() && outstanding.stream().allMatch(asked -> asked.xid() == PING_XID);
    }

    long receivedNanos() {
        return receivedNanos;
    }

    long sentNanos() {
        return sentNanos;
    }

    // ---- receiving

    @Override
    public void onMessage(ServerMessage message) {
        if (isClosed) {
            return;
        }
        receivedNanos = world.scheduler().nowNanos();
        switch (message) {
            case ServerMessage.Handshake handshake -> {
                world.recorder().record(new ClientEvent.Connected(number, receivedNanos, handshake.response()));
                isOpen = handshake.response().timeoutMillis() > 0;
                listener.onHandshake(this, handshake);
            }
            case ServerMessage.Reply reply -> {
                world.recorder().record(new ClientEvent.ReplyReceived(number, receivedNanos, reply));
                Outstanding asked = reply.xid() == AUTH_XID ? null : outstanding.poll();
                listener.onReply(this, asked == null ? null : asked.request(), reply);
            }
            case ServerMessage.Notification notification -> {
                world.recorder().record(new ClientEvent.EventReceived(number, receivedNanos, notification));
                listener.onEvent(this, notification);
            }
        }
    }

    @Override
    public void onConnectionLost() {
        if (!isClosed) {
            markClosed();
            listener.onConnectionLost(this);
        }
    }

    private void markClosed() {
        isClosed = true;
        world.recorder().record(new ClientEvent.Lost(number, world.scheduler().nowNanos()));
        for (Outstanding asked : outstanding) {
            if (asked.xid() > 0) {
                world.counters().count(CounterNames.lost(asked.request()));
            }
        }
        outstanding.clear();
    }
}
