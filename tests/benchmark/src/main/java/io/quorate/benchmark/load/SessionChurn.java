package io.quorate.benchmark.load;

import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Clients that repeatedly connect, open a session, close it and disconnect. Each has a thread, as it mostly waits.
public final class SessionChurn {
    private static final byte[] CONNECT_REQUEST = Connection.connectRequest(Load.Timeouts.DEFAULT);
    private static final byte[] CLOSE_REQUEST = closeRequest();

    /// The reply to closeSession: length, xid, zxid and error.
    private static final int ANSWER_BYTES = 20;

    private static final int ERROR_AT = 16;

    private SessionChurn() {}

    private static byte[] closeRequest() {
        ByteBuffer out = ByteBuffer.allocate(RequestSource.MAX_FRAME_BYTES);
        Template.of(new Request.Bare(OpCode.CLOSE_SESSION)).put(1, out);
        byte[] frame = new byte[out.position()];
        out.get(0, frame);
        return frame;
    }

    /// Blocks for about `nanos`. Each client opens at least one session, and each session counts as one operation.
    public static LoadStats run(Endpoint server, int clients, long nanos) throws IOException {
        long end = System.nanoTime() + nanos;
        Callable<LoadStats> client = () -> repeatUntil(end, server);
        try (var threads = Executors.newFixedThreadPool(clients)) {
            var running = new ArrayList<Future<LoadStats>>();
            for (int i = 0; i < clients; i++) {
                running.add(threads.submit(client));
            }
            return Generator.sum(running);
        }
    }

    private static LoadStats repeatUntil(long end, Endpoint server) throws IOException {
        var stats = new LoadStats();
        long begin = System.nanoTime();
        long now = begin;
        do {
            openAndClose(server);
            long gone = System.nanoTime();
            stats.recordSuccess(gone - now);
            now = gone;
        } while (now - end < 0);
        stats.recordTimes(now - begin, ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime());
        return stats;
    }

    private static void openAndClose(Endpoint server) throws IOException {
        try (Socket socket = server.newSocket()) {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(Load.Timeouts.DEFAULT.replyTimeoutMillis());
            socket.connect(server.address(), Load.Timeouts.DEFAULT.replyTimeoutMillis());
            var in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), 256));
            socket.getOutputStream().write(CONNECT_REQUEST);
            Connection.awaitSession(server, in);
            socket.getOutputStream().write(CLOSE_REQUEST);
            ByteBuffer answer = ByteBuffer.wrap(in.readNBytes(ANSWER_BYTES));
            if (answer.capacity() < ANSWER_BYTES || answer.getInt(ERROR_AT) != 0) {
                throw new LoadFailure(server + " did not confirm closeSession");
            }
        }
    }
}
