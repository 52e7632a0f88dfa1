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
public final class Visits {
    private static final byte[] HELLO = Connection.hello(Load.Terms.USUAL);
    private static final byte[] GOODBYE = goodbye();

    /// The reply to closeSession: length, xid, zxid and error.
    private static final int ANSWER_BYTES = 20;

    private static final int ERROR_AT = 16;

    private Visits() {}

    private static byte[] goodbye() {
        ByteBuffer out = ByteBuffer.allocate(Work.LONGEST_FRAME_BYTES);
        Template.of(new Request.Bare(OpCode.CLOSE_SESSION)).put(1, out);
        byte[] frame = new byte[out.position()];
        out.get(0, frame);
        return frame;
    }

    /// Blocks for about `nanos`. Each client opens at least one session, and each session counts as one operation.
    public static Tally run(Endpoint server, int clients, long nanos) throws IOException, LoadFailure {
        long end = System.nanoTime() + nanos;
        Callable<Tally> client = () -> visitUntil(end, server);
        try (var threads = Executors.newFixedThreadPool(clients)) {
            var running = new ArrayList<Future<Tally>>();
            for (int i = 0; i < clients; i++) {
                running.add(threads.submit(client));
            }
            return Generator.sum(running);
        }
    }

    private static Tally visitUntil(long end, Endpoint server) throws IOException, LoadFailure {
        var tally = new Tally();
        long begin = System.nanoTime();
        long now = begin;
        do {
            visit(server);
            long gone = System.nanoTime();
            tally.answered(gone - now);
            now = gone;
        } while (now - end < 0);
        tally.ended(now - begin, ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime());
        return tally;
    }

    private static void visit(Endpoint server) throws IOException, LoadFailure {
        try (Socket socket = server.newSocket()) {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(Load.Terms.USUAL.patienceMillis());
            socket.connect(server.address(), Load.Terms.USUAL.patienceMillis());
            var in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), 256));
            socket.getOutputStream().write(HELLO);
            Connection.awaitSession(server, in);
            socket.getOutputStream().write(GOODBYE);
            ByteBuffer answer = ByteBuffer.wrap(in.readNBytes(ANSWER_BYTES));
            if (answer.capacity() < ANSWER_BYTES || answer.getInt(ERROR_AT) != 0) {
                throw new LoadFailure(server + " did not confirm closeSession");
            }
        }
    }
}
