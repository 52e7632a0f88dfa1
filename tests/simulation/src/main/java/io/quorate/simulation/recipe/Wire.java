package io.quorate.simulation.recipe;

import io.quorate.model.ServerId;
import io.quorate.protocol.client.ConnectRequest;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.simulation.world.ClientNetwork;
import java.util.ArrayDeque;
import java.util.Deque;

/// A client's connection, on which each direction can be delayed or lose its messages.
final class Wire {
    private record Transit(long dueNanos, Runnable delivery) {}

    /// One direction. Messages stay in order. The end of the connection is delayed like them, but never lost.
    final class Direction {
        private final Deque<Transit> delayed = new ArrayDeque<>();
        private long blockedUntilNanos;
        private boolean loses;

        void delayUntil(long nanos) {
            blockedUntilNanos = Math.max(blockedUntilNanos, nanos);
            stage.at(nanos, this::flush);
        }

        /// Unlike {@link #delayUntil}, this spares the messages that are on their way.
        void delayNextUntil(long nanos) {
            delayed.add(new Transit(nanos, () -> {}));
            stage.at(nanos, this::flush);
        }

        /// Loses all further messages.
        void lose() {
            loses = true;
        }

        private void message(Runnable delivery) {
            if (!loses) {
                pass(delivery);
            }
        }

        private void pass(Runnable delivery) {
            delayed.add(new Transit(stage.now() + distanceNanos, delivery));
            if (distanceNanos > 0) {
                stage.at(stage.now() + distanceNanos, this::flush);
            }
            flush();
        }

        private void flush() {
            while (!delayed.isEmpty()
                    && stage.now()
                            >= Math.max(blockedUntilNanos, delayed.element().dueNanos())) {
                delayed.remove().delivery().run();
            }
        }
    }

    final int server;
    final Direction up = new Direction();
    final Direction down = new Direction();

    /// What each message needs in addition to the network's usual time.
    long distanceNanos;

    private final Stage stage;
    private final ClientNetwork.Listener listener;
    private final ClientNetwork.Connection connection;
    private boolean closed;

    Wire(Stage stage, int client, int server, ClientNetwork.Listener listener) {
        this.stage = stage;
        this.server = server;
        this.listener = listener;
        connection = stage.world.connect(client, new ServerId(server), new ClientNetwork.Listener() {
            @Override
            public void onMessage(ServerMessage message) {
                down.message(() -> {
                    if (!closed) {
                        listener.onMessage(message);
                    }
                });
            }

            @Override
            public void onConnectionLost() {
                down.pass(Wire.this::reset);
            }
        });
    }

    void handshake(ConnectRequest request) {
        up.message(() -> connection.handshake(request));
    }

    void request(int xid, Request request) {
        up.message(() -> connection.request(xid, request));
    }

    void delayUntil(long nanos) {
        up.delayUntil(nanos);
        down.delayUntil(nanos);
    }

    void resetAt(long nanos) {
        stage.at(nanos, this::reset);
    }

    /// The client loses the connection at once. The server learns of it after the delayed requests.
    void reset() {
        if (!closed) {
            close();
            listener.onConnectionLost();
        }
    }

    /// The listener is not called after this.
    void close() {
        if (!closed) {
            closed = true;
            up.pass(connection::close);
        }
    }
}
