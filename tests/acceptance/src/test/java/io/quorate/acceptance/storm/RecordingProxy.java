package io.quorate.acceptance.storm;

import io.quorate.harness.TcpProxy;
import io.quorate.model.ServerId;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.ClientCodec.RequestFrame;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.simulation.history.ClientEvent;
import io.quorate.simulation.history.Recorder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Records the history of a third-party client, with a proxy between that client and each server. A request is
/// recorded before the server can see it and a reply before the client can, as if the client kept the history itself.
final class RecordingProxy implements AutoCloseable {
    private final int client;
    private final Recorder recorder;
    private final AtomicLong connectionIds;
    private final List<TcpProxy> proxies = new ArrayList<>();
    private volatile @Nullable Throwable failure;

    /// @param client a unique number
    RecordingProxy(int client, Map<ServerId, Integer> ports, Recorder recorder) {
        this.client = client;
        this.recorder = recorder;
        this.connectionIds = new AtomicLong((long) client << 32);
        ports.forEach((server, port) -> proxies.add(TcpProxy.to(port, () -> new Connection(server))));
    }

    String connectString() {
        return proxies.stream().map(TcpProxy::address).collect(Collectors.joining(","));
    }

    void failIfFailed() {
        Throwable cause = failure;
        if (cause != null) {
            throw new AssertionError("cannot decode the traffic of client " + client, cause);
        }
    }

    @Override
    public void close() {
        proxies.forEach(TcpProxy::close);
    }

    /// Splits a byte stream into frames with a length prefix.
    private static final class FrameSplitter {
        private ByteBuffer rest = ByteBuffer.allocate(0);

        void add(ByteBuffer bytes, Consumer<byte[]> onFrame) {
            rest = ByteBuffer.allocate(rest.remaining() + bytes.remaining())
                    .put(rest)
                    .put(bytes.duplicate())
                    .flip();
            while (rest.remaining() >= Integer.BYTES
                    && rest.remaining() - Integer.BYTES >= rest.getInt(rest.position())) {
                byte[] frame = new byte[rest.getInt()];
                rest.get(frame);
                onFrame.accept(frame);
            }
        }
    }

    private final class Connection implements TcpProxy.Interceptor {
        private final ServerId server;
        private final long id = connectionIds.incrementAndGet();
        private final FrameSplitter requests = new FrameSplitter();
        private final FrameSplitter replies = new FrameSplitter();
        private final ReplyReader replyReader = new ReplyReader();
        private boolean started;
        private boolean closed;

        Connection(ServerId server) {
            this.server = server;
        }

        @Override
        public ByteBuffer onBytes(TcpProxy.Direction direction, ByteBuffer bytes) throws IOException {
            if (closed) {
                throw new IOException("the history has this connection as lost, so nothing more may pass");
            }
            try {
                switch (direction) {
                    case TO_TARGET -> requests.add(bytes, this::onRequest);
                    case TO_CLIENT -> replies.add(bytes, this::onReply);
                }
                return bytes;
            } catch (RuntimeException e) {
                failure = e;
                throw new IOException(e);
            }
        }

        private void onRequest(byte[] frame) {
            long now = System.nanoTime();
            if (started) {
                RequestFrame request = ClientCodec.readRequest(frame);
                replyReader.asked(request.xid(), request.request());
                recorder.record(new ClientEvent.RequestSent(id, now, request.xid(), request.request()));
            } else {
                recorder.record(
                        new ClientEvent.Connecting(id, now, client, server, ClientCodec.readConnectRequest(frame)));
                started = true;
            }
        }

        private void onReply(byte[] frame) {
            long now = System.nanoTime();
            recorder.record(
                    switch (replyReader.read(frame)) {
                        case ServerMessage.Handshake(var response) -> new ClientEvent.Connected(id, now, response);
                        case ServerMessage.Reply reply -> new ClientEvent.ReplyReceived(id, now, reply);
                        case ServerMessage.Notification notification ->
                            new ClientEvent.EventReceived(id, now, notification);
                    });
        }

        @Override
        public void onClose() {
            if (started && !closed) {
                recorder.record(new ClientEvent.Lost(id, System.nanoTime()));
            }
            closed = true;
        }
    }
}
