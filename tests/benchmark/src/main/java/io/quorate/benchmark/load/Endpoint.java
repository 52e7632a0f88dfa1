package io.quorate.benchmark.load;

import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.Request;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.jspecify.annotations.Nullable;

/// The client address of a server.
///
/// @param keys the clients' TLS keys; null without TLS
public record Endpoint(InetSocketAddress address, @Nullable TlsKeys keys) {
    private static final byte[] READ = Frames.request(1, new Request.Watchable(OpCode.EXISTS, "/", false));

    /// An endpoint without TLS.
    public static Endpoint plain(InetSocketAddress address) {
        return new Endpoint(address, null);
    }

    /// An unconnected, blocking socket.
    public Socket newSocket() throws IOException {
        return keys == null
                ? new Socket()
                : keys.newContext().getSocketFactory().createSocket();
    }

    /// Whether the server opens a session and answers a read, each within the timeout.
    public boolean serves(int timeoutMillis) {
        try {
            askInNewSession(READ, timeoutMillis);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /// Connects, opens a session, sends one request, waits for its success, and disconnects.
    void askInNewSession(byte[] request, int timeoutMillis) throws IOException {
        try (Socket socket = newSocket()) {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(timeoutMillis);
            socket.connect(address, timeoutMillis);
            var in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), 256));
            socket.getOutputStream().write(Frames.NEW_SESSION);
            Frames.readSession(this, in);
            socket.getOutputStream().write(request);
            int error = ClientCodec.readReply(Frames.read(this, in)).errorCode();
            if (error != 0) {
                throw new LoadFailure(this + " replied " + ErrorCode.of(error));
            }
        }
    }

    @Override
    public String toString() {
        return address.toString();
    }
}
