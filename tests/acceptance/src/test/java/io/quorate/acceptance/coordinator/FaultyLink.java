package io.quorate.acceptance.coordinator;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Eventually;
import io.quorate.harness.TcpProxy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// The way of one coordinator to its server, with faults that work on any server.
final class FaultyLink implements AutoCloseable {
    /// In the reply to a handshake: after the frame's length, the protocol's version and the timeout.
    private static final int SESSION_ID_OFFSET = 12;

    private static final int PASSWORD_OFFSET = 24;
    private static final int PASSWORD_BYTES = 16;

    final TcpProxy proxy;

    private final Member server;
    private final AtomicReference<@Nullable String> doomed = new AtomicReference<>();
    private volatile @Nullable Runnable beforeLoss;
    private volatile ByteBuffer handshake = ByteBuffer.allocate(0);

    FaultyLink(Member server) {
        this.server = server;
        this.proxy = TcpProxy.to(server.clientPort(), Connection::new);
    }

    /// The next request that contains `text` reaches the server, and the connection breaks in place of a reply.
    void loseReplyTo(String text) {
        doomed.set(text);
    }

    /// The connection breaks in place of the next request that contains `text`, after `meanwhile` has run.
    void loseRequest(String text, Runnable meanwhile) {
        beforeLoss = meanwhile;
        doomed.set(text);
    }

    void awaitLoss() {
        Eventually.holds("the request was sent", () -> doomed.get() == null);
    }

    /// Ends the session on the server. The coordinator learns of it after {@link TcpProxy#heal}.
    void cutAndEndSession() {
        proxy.disconnect();
        byte[] password = new byte[PASSWORD_BYTES];
        handshake.get(PASSWORD_OFFSET, password);
        long id = handshake.getLong(SESSION_ID_OFFSET);
        try (StockClient twin = StockClient.attach(server.address(), 30_000, id, password)) {
            twin.awaitConnected();
        }
    }

    void endSession() {
        cutAndEndSession();
        proxy.heal();
    }

    @Override
    public void close() {
        proxy.close();
    }

    private final class Connection implements TcpProxy.Interceptor {
        private final ByteBuffer first = ByteBuffer.allocate(PASSWORD_OFFSET + PASSWORD_BYTES);
        private boolean breaks;

        @Override
        public ByteBuffer onBytes(TcpProxy.Direction direction, ByteBuffer bytes) throws IOException {
            if (direction == TcpProxy.Direction.TO_TARGET) {
                String text = doomed.get();
                breaks |= text != null
                        && ISO_8859_1.decode(bytes.duplicate()).toString().contains(text)
                        && doomed.compareAndSet(text, null);
                Runnable meanwhile = beforeLoss;
                if (breaks && meanwhile != null) {
                    beforeLoss = null;
                    meanwhile.run();
                    throw new IOException("the request is lost");
                }
            } else if (breaks) {
                throw new IOException("the reply is lost");
            } else if (first.hasRemaining()) {
                first.put(bytes.slice(0, Math.min(bytes.remaining(), first.remaining())));
                handshake = first;
            }
            return bytes;
        }
    }
}
