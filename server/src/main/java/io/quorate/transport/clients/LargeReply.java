package io.quorate.transport.clients;

import io.quorate.metrics.LongPaths;
import io.quorate.model.ControlCharacters;
import io.quorate.model.SessionId;
import io.quorate.protocol.client.Request;
import io.quorate.transport.LimitedLog;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The last reply of a connection that is too large for a client with default settings. The server cannot know a
/// client's limit, so it warns only if the client disconnects soon afterwards. Owned by the event loop.
final class LargeReply {
    /// The default of `jute.maxbuffer` in ZooKeeper's Java client.
    private static final int CLIENT_LIMIT_BYTES = 1_048_575;

    /// A client disconnects as soon as it has read the length.
    private static final long SOON_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final String UNKNOWN_REQUEST = "a request";

    /// Only the last large request in the outbox is remembered.
    private String queued = UNKNOWN_REQUEST;

    private int queuedXid;

    /// Null if there is no such reply.
    private @Nullable String request;

    private int bytes;
    private long sentNanos;

    /// @param estimatedBytes a character may take three times as much as estimated
    void onQueued(@Nullable Request answered, int xid, long estimatedBytes) {
        if (estimatedBytes > CLIENT_LIMIT_BYTES / 3 && answered != null) {
            String path = answered.path();
            queued = answered.op() + (path == null ? "" : " of " + LongPaths.shortened(path));
            queuedXid = xid;
        }
    }

    /// The first bytes of a reply are sent.
    void onSent(int xid, int frameBytes) {
        if (frameBytes > CLIENT_LIMIT_BYTES) {
            request = xid == queuedXid ? queued : UNKNOWN_REQUEST;
            bytes = frameBytes;
            sentNanos = System.nanoTime();
        }
    }

    /// The client has closed or reset the connection without closing its session.
    void onDisconnect(LimitedLog warnings, SessionId session, InetSocketAddress remote) {
        if (request != null && System.nanoTime() - sentNanos < SOON_NANOS) {
            warnings.log(
                    "The client at {} with session {} disconnected after a reply of {} bytes to {}. By default, a Java"
                            + " client accepts only {} bytes. Raise -Djute.maxbuffer in the client, or read less data"
                            + " in one request",
                    remote,
                    session,
                    bytes,
                    ControlCharacters.escape(request),
                    CLIENT_LIMIT_BYTES);
        }
        request = null;
    }
}
