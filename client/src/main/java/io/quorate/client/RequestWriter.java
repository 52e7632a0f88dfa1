package io.quorate.client;

import io.quorate.model.OpCode;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.Request;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Writes waiting calls to one connection in batches, and pings when it is idle. Ends with the connection.
final class RequestWriter implements Runnable {
    private static final int BATCH_BYTES = 64 * 1024;

    private final FramedConnection connection;
    private final CallQueue calls;
    private final long pingNanos;
    private final JuteWriter out = new JuteWriter(BATCH_BYTES);

    RequestWriter(FramedConnection connection, CallQueue calls, int sessionTimeoutMillis) {
        this.connection = connection;
        this.calls = calls;
        this.pingNanos = TimeUnit.MILLISECONDS.toNanos(pingMillis(sessionTimeoutMillis));
    }

    /// Early enough for a reply within the read timeout, and at least every ten seconds, so that firewalls do not
    /// drop the idle connection.
    private static long pingMillis(int timeoutMillis) {
        long half = timeoutMillis / 3L;
        return Math.max(1, Math.min(10_000, half - Math.min(1000, half / 2)));
    }

    @Override
    public void run() {
        try {
            while (calls.isConnected()) {
                CallQueue.@Nullable Sent next = calls.take(pingNanos);
                if (next == null) {
                    frame(ClientCodec.PING_XID, new Request.Bare(OpCode.PING), out);
                }
                while (next != null) {
                    int bytes = frame(next.xid(), next.call().request(), out);
                    next.call().sizeBytes().set(bytes);
                    next = out.size() < BATCH_BYTES ? calls.take(0) : null;
                }
                connection.send(out);
            }
        } catch (IOException e) {
            // The thread that reads handles the loss of the connection.
            connection.close();
        } catch (InterruptedException ignored) {
            // The connection was closed.
        }
    }

    /// @return its size in bytes
    static int frame(int xid, Request request, JuteWriter out) {
        int begin = out.beginBuffer();
        ClientCodec.writeRequest(xid, request, out);
        out.endBuffer(begin);
        return out.size() - begin;
    }
}
