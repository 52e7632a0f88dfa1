package io.quorate.benchmark.load;

import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.ConnectResponse;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/// One session that writes its own znode again and again. After a disconnect it resumes the session and repeats the
/// writes that were in flight. While a connection lasts, each write must raise the znode's version by one.
final class SessionWriter implements Callable<Void> {
    private static final int SESSION_MILLIS = 30_000;

    /// As in ZooKeeper's clients.
    private static final int SILENCE_MILLIS = SESSION_MILLIS * 2 / 3;

    /// Short, because a server may lose a connect request when it changes its role.
    private static final int HANDSHAKE_MILLIS = 1_000;

    private static final int UNKNOWN = -1;

    private record Write(long firstAttemptNanos, boolean retried) {
        Write again() {
            return new Write(firstAttemptNanos, true);
        }
    }

    private final Endpoint server;
    private final int client;
    private final int limit;
    private final WriteRecord record;
    private final String path;
    private final Deque<Write> inFlight = new ArrayDeque<>();

    private SessionId session = SessionId.NONE;
    private byte[] password = new byte[16];
    private Zxid lastZxid = Zxid.ZERO;
    private int lastXid;
    private boolean created;

    SessionWriter(Endpoint server, int client, int limit, WriteRecord record) {
        this.server = server;
        this.client = client;
        this.limit = limit;
        this.record = record;
        path = "/writer-" + client;
    }

    @Override
    public @Nullable Void call() throws LoadFailure, InterruptedException {
        while (!record.isFinishing() || !inFlight.isEmpty()) {
            try (Socket socket = server.newSocket()) {
                socket.connect(server.address(), HANDSHAKE_MILLIS);
                new Link(socket).run();
            } catch (LoadFailure e) {
                throw e;
            } catch (IOException _) {
                if (!session.equals(SessionId.NONE)) {
                    record.onCutOff(client);
                }
                for (int i = inFlight.size(); i > 0; i--) {
                    inFlight.add(inFlight.remove().again());
                }
                Thread.sleep(RetryingWriters.RETRY_PAUSE);
            }
        }
        return null;
    }

    /// One connection of the session.
    private final class Link {
        private final Socket socket;
        private final DataInputStream in;
        private final OutputStream out;
        private int answeredXid = lastXid;
        private int version = UNKNOWN;

        Link(Socket socket) throws IOException {
            this.socket = socket;
            socket.setTcpNoDelay(true);
            in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            out = socket.getOutputStream();
        }

        void run() throws IOException {
            handshake();
            if (!created) {
                send(Znodes.create(path));
                ErrorCode error = ErrorCode.of(nextReply().errorCode());
                if (error != ErrorCode.OK && error != ErrorCode.NODE_EXISTS) {
                    throw new LoadFailure(server + " did not create " + path + ": " + error);
                }
                created = true;
            }
            var write = new Request.SetData(path, Znodes.content(path), -1);
            for (int i = 0; i < inFlight.size(); i++) {
                send(write);
            }
            while (!record.isFinishing() || !inFlight.isEmpty()) {
                if (inFlight.size() < limit && !record.isFinishing()) {
                    inFlight.add(new Write(System.nanoTime(), false));
                    send(write);
                } else if (!inFlight.isEmpty() && !receive()) {
                    inFlight.add(inFlight.remove().again());
                    send(write);
                }
            }
            closeSession();
        }

        private void handshake() throws IOException {
            socket.setSoTimeout(HANDSHAKE_MILLIS);
            out.write(Frames.connect(lastZxid, SESSION_MILLIS, session, password));
            ConnectResponse response = Frames.readSession(server, in);
            session = response.session();
            password = response.password();
            socket.setSoTimeout(SILENCE_MILLIS);
        }

        /// Returns whether the oldest write has succeeded. It is then no longer in flight.
        private boolean receive() throws IOException {
            ClientCodec.ReplyFrame reply = nextReply();
            if (reply.errorCode() != 0) {
                version = UNKNOWN;
                return false;
            }
            var response = (Response.StatOnly) ClientCodec.readResponse(OpCode.SET_DATA, reply.body());
            if (version != UNKNOWN && response.stat().version() != version + 1) {
                record.onError("a write was lost or applied twice");
            }
            version = response.stat().version();
            Write done = inFlight.remove();
            record.onSuccess(client, done.firstAttemptNanos(), done.retried(), lastZxid.epoch());
            return true;
        }

        private void closeSession() {
            try {
                send(Load.CLOSE_SESSION);
                nextReply();
            } catch (IOException _) {
                // A server may close the connection before it replies.
            }
        }

        private ClientCodec.ReplyFrame nextReply() throws IOException {
            ClientCodec.ReplyFrame reply = ClientCodec.readReply(Frames.read(server, in));
            answeredXid++;
            if (reply.xid() != answeredXid) {
                throw new LoadFailure(server + " answered xid " + reply.xid() + ", but " + answeredXid + " was next");
            }
            lastZxid = Zxid.max(lastZxid, reply.zxid());
            return reply;
        }

        private void send(Request request) throws IOException {
            lastXid++;
            out.write(Frames.request(lastXid, request));
        }
    }
}
