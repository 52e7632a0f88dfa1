package io.quorate.client;

import io.quorate.model.OpCode;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.Request;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Writes waiting calls to one connection in batches, and pings when it is idle. Ends with the connection.
final class RequestWriter implements Runnable {
    private static final int BATCH_BYTES = 64 * 1024;

    /// This fits into any socket's buffer.
    private static final int MAX_DIRECT_BYTES = 4096;

    private final FramedConnection connection;
    private final CallQueue calls;
    private final long pingNanos;
    private final ReentrantLock lock = new OvertakingLock();

    // Changed under the lock.
    private final JuteWriter out = new JuteWriter(BATCH_BYTES);
    private volatile boolean ended;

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
            while (calls.isConnected() && !ended) {
                boolean isIdle = !calls.awaitWork(pingNanos);
                lock.lock();
                try {
                    frameCalls(BATCH_BYTES);
                    if (isIdle && out.size() == 0) {
                        frame(ClientCodec.PING_XID, new Request.Bare(OpCode.PING), out);
                    }
                    send();
                } finally {
                    lock.unlock();
                }
            }
        } catch (InterruptedException ignored) {
            // The connection was closed.
        } finally {
            // The thread that reads then fails the calls, and connects again.
            connection.close();
            lock.lock();
            try {
                ended = true;
            } finally {
                lock.unlock();
            }
        }
    }

    /// Writes on the caller's thread, which saves waking this one. It never blocks: when all requests are answered,
    /// the socket's buffer is empty.
    ///
    /// @return false if this thread has to do it
    boolean tryWrite() {
        if (!lock.tryLock()) {
            return false;
        }
        try {
            if (ended || calls.awaitsReplies()) {
                return false;
            }
            frameCalls(MAX_DIRECT_BYTES);
            if (out.size() >= MAX_DIRECT_BYTES) {
                return false;
            }
            send();
            return true;
        } catch (RuntimeException | Error ignored) {
            // A part of a frame may be left. The writer's thread closes the connection: this one may have no stack
            // left.
            ended = true;
            return false;
        } finally {
            lock.unlock();
        }
    }

    private void frameCalls(int untilBytes) {
        while (!ended && out.size() < untilBytes) {
            CallQueue.@Nullable Sent next = calls.poll();
            if (next == null) {
                return;
            }
            next.call().sizeBytes().set(frame(next.xid(), next.call().request(), out));
        }
    }

    private void send() {
        if (ended) {
            // After an error on a caller's thread, `out` may have a part of a frame, or frames that were sent already.
            return;
        }
        try {
            connection.send(out);
        } catch (IOException e) {
            // The thread that reads handles the loss of the connection.
            ended = true;
            connection.close();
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
