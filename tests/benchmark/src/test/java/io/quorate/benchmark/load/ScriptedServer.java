package io.quorate.benchmark.load;

import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.ConnectResponse;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ServerSocketFactory;
import javax.net.ssl.SSLServerSocket;
import org.jspecify.annotations.Nullable;

/// A stateless server whose replies come from a script.
final class ScriptedServer implements AutoCloseable {
    /// Returns the reply to request `number` of a connection, counted from 1, or null to close the connection.
    interface Answers {
        ServerMessage.@Nullable Reply answer(int number, int xid, Request request);
    }

    static final Answers CORRECT = (_, xid, request) -> correctReply(xid, request);

    private final ServerSocket listening;
    private final Answers answers;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final int maxReplies;
    private final AtomicInteger connections = new AtomicInteger();

    private ScriptedServer(ServerSocket listening, Answers answers, int maxReplies) {
        this.listening = listening;
        this.answers = answers;
        this.maxReplies = maxReplies;
        threads.execute(this::accept);
    }

    static ScriptedServer start(Answers answers) throws IOException {
        return new ScriptedServer(listen(ServerSocketFactory.getDefault()), answers, Integer.MAX_VALUE);
    }

    /// Replies correctly, over TLS, and requires a client certificate.
    static ScriptedServer start(TlsKeys keys) throws IOException {
        ServerSocket listening = listen(keys.newContext().getServerSocketFactory());
        ((SSLServerSocket) listening).setNeedClientAuth(true);
        return new ScriptedServer(listening, CORRECT, Integer.MAX_VALUE);
    }

    /// Replies correctly to `count` requests of a connection, and then closes it.
    static ScriptedServer hangingUpAfter(int count) throws IOException {
        return new ScriptedServer(listen(ServerSocketFactory.getDefault()), CORRECT, count);
    }

    private static ServerSocket listen(ServerSocketFactory sockets) throws IOException {
        return sockets.createServerSocket(0, 50, InetAddress.getLoopbackAddress());
    }

    static ServerMessage.Reply correctReply(int xid, Request request) {
        Response body = switch (request) {
            case Request.Create create -> new Response.Path(create.path());
            case Request.SetData _ -> new Response.StatOnly(Znodes.STAT);
            case Request.Watchable get
            when get.op() == OpCode.GET_DATA -> new Response.Data(new byte[100], Znodes.STAT);
            case Request _ -> new Response.Empty();
        };
        return new ServerMessage.Reply(xid, new Zxid(xid), ErrorCode.OK, body);
    }

    Endpoint address() {
        return Endpoint.plain(new InetSocketAddress(listening.getInetAddress(), listening.getLocalPort()));
    }

    int connections() {
        return connections.get();
    }

    private void accept() {
        try {
            while (true) {
                Socket socket = listening.accept();
                connections.incrementAndGet();
                threads.execute(() -> serve(socket));
            }
        } catch (IOException e) {
            // The server was closed.
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            var in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            var out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
            in.readNBytes(in.readInt());
            send(
                    new ServerMessage.Handshake(
                            new ConnectResponse(30_000, new SessionId(1), new byte[16], true, false)),
                    out);
            for (int number = 1; number <= maxReplies; number++) {
                if (in.available() == 0) {
                    out.flush();
                }
                ClientCodec.RequestFrame frame = ClientCodec.readRequest(in.readNBytes(in.readInt()));
                ServerMessage.Reply reply = answers.answer(number, frame.xid(), frame.request());
                if (reply == null) {
                    return;
                }
                send(reply, out);
            }
            out.flush();
        } catch (IOException e) {
            // The client has disconnected.
        }
    }

    private static void send(ServerMessage message, DataOutputStream out) throws IOException {
        out.write(Frames.of(writer -> ClientCodec.writeMessage(message, writer)));
    }

    @Override
    public void close() throws IOException {
        listening.close();
        threads.shutdownNow();
    }
}
