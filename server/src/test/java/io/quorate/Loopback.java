package io.quorate;

import io.quorate.harness.Eventually;
import io.quorate.harness.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Assumptions;

/// Addresses on the loopback interface, and plain sockets to them.
public final class Loopback {
    /// For a listener that lets the OS choose its port.
    public static final InetSocketAddress ANY_PORT = at(0);

    /// The read timeout of the tests' sockets, which only catches hangs.
    public static final int TIMEOUT_MILLIS = (int) Eventually.TIMEOUT.toMillis();

    private Loopback() {}

    public static InetSocketAddress at(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    /// An address on which no socket listens, and which no other test takes.
    public static InetSocketAddress vacant() {
        return at(Ports.reserve());
    }

    /// Another loopback address. Skips the test where only root can add one, as on macOS.
    public static InetAddress second() {
        InetAddress address = InetAddress.ofLiteral("127.0.0.2");
        try (ServerSocket _ = new ServerSocket(0, 1, address)) {
            return address;
        } catch (IOException e) {
            return Assumptions.abort("cannot listen on 127.0.0.2: " + e.getMessage());
        }
    }

    public static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
    }

    public static Socket connect(int port) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        return socket;
    }

    public static boolean accepts(int port) {
        try (Socket _ = connect(port)) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /// Sends text, and returns the response up to the close.
    public static String exchange(int port, String request) throws IOException {
        try (Socket socket = connect(port)) {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
