package io.quorate.benchmark.load;

import io.quorate.model.ErrorCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.ConnectResponse;
import io.quorate.protocol.client.Request;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// One session of the {@link QuietClient}. It sends a request whenever one is due, without waiting
/// for replies. After a disconnect it resumes or replaces the session, and repeats what is unanswered.
final class QuietSession implements Callable<LoadStats> {
    private static final int SESSION_MILLIS = 10_000;

    /// As in ZooKeeper's clients.
    private static final int SILENCE_MILLIS = SESSION_MILLIS * 2 / 3;

    private static final long GIVE_UP_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final InetSocketAddress SOURCE = new InetSocketAddress("127.0.0.2", 0);
    private static final byte[] LOGIN = Frames.request(
            ClientCodec.AUTH_XID, new Request.Auth(0, "digest", "quiet:quiet".getBytes(StandardCharsets.UTF_8)));

    private final Endpoint server;
    private final Request request;
    private final Schedule schedule;
    private final int requests;
    private final LoadStats stats = new LoadStats();
    private SessionId session = SessionId.NONE;
    private byte[] password = new byte[16];
    private int answered;
    int disconnects;
    int expiries;

    QuietSession(Endpoint server, Request request, Schedule schedule) {
        this.server = server;
        this.request = request;
        this.schedule = schedule;
        requests = (int) Math.ceil(schedule.lengthNanos() * schedule.perSecond() / 1e9);
    }

    @Override
    public LoadStats call() throws IOException, InterruptedException {
        while (answered < requests) {
            try (Socket socket = server.newSocket()) {
                connectAndRun(socket);
            } catch (IOException e) {
                if (e instanceof LoadFailure || System.nanoTime() - dueAt(requests) > GIVE_UP_NANOS) {
                    throw e;
                }
                Thread.sleep(RetryingWriters.RETRY_PAUSE);
            }
        }
        return stats;
    }

    private void connectAndRun(Socket socket) throws IOException {
        boolean hasOwnAddress = bind(socket);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(SILENCE_MILLIS);
        socket.connect(server.address(), SILENCE_MILLIS);
        var in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        socket.getOutputStream().write(Frames.connect(Zxid.ZERO, SESSION_MILLIS, session, password));
        ConnectResponse response = ClientCodec.readConnectResponse(Frames.read(server, in));
        if (response.timeoutMillis() <= 0) {
            expiries++;
            session = SessionId.NONE;
            throw new IOException(server + " has expired the session");
        }
        session = response.session();
        password = response.password();
        if (!hasOwnAddress) {
            socket.getOutputStream().write(LOGIN);
            Frames.read(server, in);
        }
        int first = answered;
        Thread.ofPlatform().daemon().start(() -> send(socket, first));
        try {
            receive(in);
        } catch (IOException e) {
            disconnects++;
            throw e;
        }
        socket.getOutputStream().write(Frames.request(requests + 1, Load.CLOSE_SESSION));
        Frames.read(server, in);
    }

    /// macOS has only one loopback address.
    private static boolean bind(Socket socket) throws IOException {
        try {
            socket.bind(SOURCE);
            return true;
        } catch (BindException _) {
            return false;
        }
    }

    private void send(Socket socket, int first) {
        try {
            for (int number = first; number < requests; number++) {
                byte[] frame = Frames.request(number + 1, request);
                while (dueAt(number) - System.nanoTime() > 0) {
                    LockSupport.parkNanos(dueAt(number) - System.nanoTime());
                }
                socket.getOutputStream().write(frame);
            }
        } catch (IOException _) {
            // The receiving thread fails too, and reconnects.
        }
    }

    private void receive(DataInputStream in) throws IOException {
        for (; answered < requests; answered++) {
            ClientCodec.ReplyFrame reply = ClientCodec.readReply(Frames.read(server, in));
            if (reply.xid() != answered + 1) {
                throw new LoadFailure(server + " answered xid " + reply.xid() + " instead of " + (answered + 1));
            }
            ErrorCode error = ErrorCode.of(reply.errorCode());
            if (error == ErrorCode.SESSION_EXPIRED) {
                throw new IOException(server + " has expired the session");
            } else if (error != ErrorCode.OK) {
                throw new LoadFailure(server + " replied " + error + " to the quiet client");
            }
            stats.recordSuccess(System.nanoTime() - dueAt(answered));
        }
    }

    private long dueAt(int number) {
        return schedule.dueAt(number, 0);
    }
}
