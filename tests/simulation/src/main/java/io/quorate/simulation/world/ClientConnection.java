package io.quorate.simulation.world;

import io.quorate.protocol.client.ConnectRequest;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.Event;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/// A connection between a client and a server.
final class ClientConnection implements ClientNetwork.Connection {
    /// The approximate size of a message.
    private static final int MESSAGE_BYTES = 100;

    private static final long REPLY_NANOS = 100_000;

    private final Scheduler scheduler;
    private final Machine machine;
    private final ConnectionId id;
    private final String address;
    private final Channel up;
    private final Channel down;
    private final ClientNetwork.Listener listener;
    private final ArrayDeque<Event.ClientRequest> unread = new ArrayDeque<>();
    private @Nullable ServerProcess process;
    private boolean handshakeReceived;
    private boolean closed;
    private boolean hasNewInput;
    private long pausedUntilNanos;

    ClientConnection(
            Scheduler scheduler,
            Machine machine,
            ConnectionId id,
            String address,
            Channel up,
            Channel down,
            ClientNetwork.Listener listener) {
        this.scheduler = scheduler;
        this.machine = machine;
        this.id = id;
        this.address = address;
        this.up = up;
        this.down = down;
        this.listener = listener;
    }

    ConnectionId id() {
        return id;
    }

    void connect() {
        up.send(0, this::accept);
    }

    private void accept() {
        ServerProcess running = machine.process();
        if (running == null || machine.isForeign()) {
            // ZooKeeper models serve no clients.
            down.finish(this::lost);
        } else {
            process = running;
            running.connections().add(this);
        }
    }

    // ---- from the client

    @Override
    public void handshake(ConnectRequest request) {
        up.send(MESSAGE_BYTES, () -> {
            handshakeReceived = true;
            post(new Event.ClientHandshake(id, request, address));
        });
    }

    @Override
    public void request(int xid, Request request) {
        up.send(MESSAGE_BYTES, () -> {
            unread.add(new Event.ClientRequest(id, xid, request));
            hasNewInput = true;
            if (unread.size() == 1) {
                read();
            }
        });
    }

    /// Once a limit has paused the connection, its requests are read one by one.
    private void read() {
        if (scheduler.nowNanos() < pausedUntilNanos) {
            scheduler.at(pausedUntilNanos, this::read);
            return;
        }
        Event.ClientRequest next = unread.remove();
        post(new Event.ClientRequest(id, next.xid(), next.request(), !hasNewInput));
        hasNewInput = false;
        pausedUntilNanos = pausedUntilNanos == 0 ? 0 : scheduler.nowNanos() + REPLY_NANOS;
        if (!unread.isEmpty()) {
            read();
        }
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            up.finish(this::notifyServer);
        }
    }

    private void notifyServer() {
        if (process != null && process.connections().has(this)) {
            process.connections().forget(this);
            if (handshakeReceived) {
                process.post(new Event.ClientDisconnected(id));
            }
        }
    }

    private void post(Event event) {
        if (process != null && process.connections().has(this)) {
            process.post(event);
        }
    }

    // ---- from the server

    void send(ServerMessage message) {
        down.send(MESSAGE_BYTES, () -> {
            if (!closed) {
                listener.onMessage(message);
            }
        });
    }

    void pause(long untilNanos) {
        pausedUntilNanos = untilNanos;
    }

    void closeFromServer() {
        down.finish(this::lost);
    }

    /// Drops the messages in flight in both directions.
    void breakOff() {
        up.breakOff();
        down.breakOff();
    }

    /// Notifies the client that the connection is lost.
    void lost() {
        if (!closed) {
            closed = true;
            listener.onConnectionLost();
        }
    }

    /// Breaks the connection and notifies both sides.
    void breakAndNotify() {
        breakOff();
        notifyServer();
        lost();
    }
}
