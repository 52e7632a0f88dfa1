package io.quorate.probe;

import io.quorate.client.ServerAddress;
import io.quorate.client.Tls;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// Sends a server one of the four-letter words: connect, send four bytes, read until the server closes.
public final class FourLetterWord {
    /// Larger than any valid reply. Another service on the port might send data forever.
    private static final int MAX_REPLY_BYTES = 1 << 24;

    /// A TLS port waits for a fifth byte. After this time without a reply, the output is shut down to end that wait.
    private static final int FIRST_BYTE_MILLIS = 300;

    private FourLetterWord() {}

    /// Whether `4lw.commands.whitelist` forbids the word. This text and the next are part of ZooKeeper's protocol.
    public static boolean isNotAllowed(String reply) {
        return reply.contains("is not in the whitelist");
    }

    /// Whether the server runs, but serves no clients, for example during an election.
    public static boolean isNotServing(String reply) {
        return reply.contains("not currently serving");
    }

    /// Blocks for at most about twice `timeoutMillis` for each address of the host.
    ///
    /// @param word with its argument, one character for each byte
    /// @param tls null if the port does not expect TLS
    /// @throws IOException if no server replies in time
    static String ask(ServerAddress server, String word, int timeoutMillis, @Nullable Tls tls) throws IOException {
        IOException failure = null;
        for (InetAddress address : InetAddress.getAllByName(server.host())) {
            boolean connected = false;
            try (Socket socket = new Socket()) {
                socket.setTcpNoDelay(true);
                socket.connect(new InetSocketAddress(address, server.port()), timeoutMillis);
                connected = true;
                socket.setSoTimeout(timeoutMillis);
                Socket used = tls == null ? socket : tls.over(socket, server);
                used.getOutputStream().write(word.getBytes(StandardCharsets.ISO_8859_1));
                InputStream in = tls == null ? awaitPlainReply(socket, timeoutMillis) : used.getInputStream();
                return new String(in.readNBytes(MAX_REPLY_BYTES), StandardCharsets.UTF_8);
            } catch (IOException e) {
                boolean wasReset = connected && tls == null && e instanceof SocketException;
                IOException reason = wasReset ? new ClosedException(e) : e;
                // "localhost" is two addresses, and a server may listen on one of them only.
                failure = failure == null || connected ? reason : failure;
            }
        }
        throw failure != null ? failure : new IOException("no address for " + server.host());
    }

    /// Does not close its half of the connection at once: some proxies then close the other half, too.
    private static InputStream awaitPlainReply(Socket socket, int timeoutMillis) throws IOException {
        InputStream in = new BufferedInputStream(socket.getInputStream());
        if (timeoutMillis > 2 * FIRST_BYTE_MILLIS) {
            socket.setSoTimeout(FIRST_BYTE_MILLIS);
            try {
                in.mark(1);
                if (in.read() < 0) {
                    return InputStream.nullInputStream();
                }
                in.reset();
                socket.setSoTimeout(timeoutMillis);
            } catch (SocketTimeoutException ignored) {
                socket.shutdownOutput();
                socket.setSoTimeout(timeoutMillis - FIRST_BYTE_MILLIS);
            }
        }
        return in;
    }
}
