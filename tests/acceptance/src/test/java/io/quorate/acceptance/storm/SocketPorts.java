package io.quorate.acceptance.storm;

import io.quorate.acceptance.harness.FrameConnection;
import io.quorate.model.ServerId;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.ConnectRequest;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.simulation.world.ClientNetwork;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;

/// Connects simulated clients with real servers.
final class SocketPorts implements ClientNetwork, AutoCloseable {

    /// Marks the end of the queue. A real frame is never empty.
    private static final byte[] NO_MORE = {};

    private final Map<ServerId, Integer> ports;
    private final RealTime time;
    private final Set<SocketConnection> open = ConcurrentHashMap.newKeySet();

    SocketPorts(Map<ServerId, Integer> ports, RealTime time) {
        this.ports = Map.copyOf(ports);
        this.time = time;
    }

    @Override
    public Connection connect(int client, ServerId server, Listener listener) {
        var connection = new SocketConnection(Objects.requireNonNull(ports.get(server)), listener);
        open.add(connection);
        Thread _ = Thread.ofVirtual().start(connection::write);
        return connection;
    }

    @Override
    public void close() {
        open.forEach(SocketConnection::closeSocket);
    }

    /// One connection. Its listener is called on the clients' thread, and never after the connection is closed.
    private final class SocketConnection implements Connection {
        private final int port;
        private final Listener listener;
        private final LinkedBlockingQueue<byte[]> unsent = new LinkedBlockingQueue<>();
        private final ReplyReader replies = new ReplyReader();

        /// Accessed only on the clients' thread.
        private boolean over;

        SocketConnection(int port, Listener listener) {
            this.port = port;
            this.listener = listener;
        }

        @Override
        public void handshake(ConnectRequest request) {
            var frame = new JuteWriter(64);
            ClientCodec.writeConnectRequest(request, frame);
            unsent.add(frame.toByteArray());
        }

        @Override
        public void request(int xid, Request request) {
            var frame = new JuteWriter(256);
            ClientCodec.writeRequest(xid, request, frame);
            replies.asked(xid, request);
            unsent.add(frame.toByteArray());
        }

        @Override
        public void close() {
            over = true;
            closeSocket();
        }

        private void closeSocket() {
            open.remove(this);
            unsent.clear();
            unsent.add(NO_MORE);
        }

        private void write() {
            try (var socket = new FrameConnection(port, 0)) {
                Thread.ofVirtual().start(() -> read(socket));
                for (byte[] frame = unsent.take(); frame.length > 0; frame = unsent.take()) {
                    socket.send(List.of(frame));
                }
            } catch (IOException e) {
                time.post(this::lost);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        private void read(FrameConnection socket) {
            try {
                for (byte[] frame = socket.receive(); frame != null; frame = socket.receive()) {
                    ServerMessage message = replies.read(frame);
                    time.post(() -> {
                        if (!over) {
                            listener.onMessage(message);
                        }
                    });
                }
            } catch (IOException _) {
                // The same as a connection that the server has closed.
            }
            time.post(this::lost);
        }

        private void lost() {
            if (!over) {
                over = true;
                closeSocket();
                listener.onConnectionLost();
            }
        }
    }
}
