package io.quorate.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A TCP proxy for one local port. It can stall, break, delay, throttle and intercept connections. Thread-safe.
///
/// Bytes always arrive in order. Packet loss and congestion control are not modeled.
public final class TcpProxy implements AutoCloseable {
    public enum Direction {
        TO_TARGET,
        TO_CLIENT
    }

    /// Sees the bytes of one connection before they are forwarded. Runs on the proxy's thread and must not block.
    @FunctionalInterface
    public interface Interceptor {
        Interceptor NONE = (_, bytes) -> bytes;

        /// Returns the bytes to forward. An exception closes the connection.
        ByteBuffer onBytes(Direction direction, ByteBuffer bytes) throws IOException;

        /// Called when a side closes or the connection breaks, possibly more than once.
        default void onClose() {}
    }

    final InetSocketAddress address;
    final InetSocketAddress target;
    final Supplier<Interceptor> interceptors;

    /// Whether the proxy listens only while its target does.
    final boolean mirrorsTarget;

    private final ProxyLoop loop;

    // Guarded by `loop`.
    final List<ProxyConnection> connections = new ArrayList<>();
    final Set<Direction> stalled = EnumSet.noneOf(Direction.class);
    final Map<Direction, Long> receivedBytes = new EnumMap<>(Direction.class);

    @Nullable
    ServerSocketChannel listener;

    long delayNanos;
    long bytesPerSecond;
    boolean smallBuffers;
    boolean rejecting;
    boolean retriesTarget;
    boolean hidesRefusals;
    boolean dropsNew;
    int hiddenRefusals;
    int acceptedCount;

    private TcpProxy(
            ProxyLoop loop,
            InetSocketAddress address,
            InetSocketAddress target,
            boolean mirrorsTarget,
            Supplier<Interceptor> interceptors) {
        this.loop = loop;
        this.address = address;
        this.target = target;
        this.mirrorsTarget = mirrorsTarget;
        this.interceptors = interceptors;
        retriesTarget = !mirrorsTarget;
    }

    /// Starts a proxy for `port` on a newly reserved port.
    public static TcpProxy to(int port) {
        return to(port, () -> Interceptor.NONE);
    }

    /// @param interceptors supplies one for each connection
    public static TcpProxy to(int port, Supplier<Interceptor> interceptors) {
        InetAddress host = InetAddress.getLoopbackAddress();
        try {
            ProxyLoop loop = ProxyLoop.shared();
            var address = new InetSocketAddress(host, Ports.reserve());
            return loop.add(new TcpProxy(loop, address, new InetSocketAddress(host, port), false, interceptors));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start a proxy for port " + port, e);
        }
    }

    /// Starts a proxy for `port` on the same port of another loopback address. Needs Linux.
    public static TcpProxy at(String host, int port) {
        var target = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        try {
            return at(ProxyLoop.shared(), new InetSocketAddress(host, port), target, () -> Interceptor.NONE);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start a proxy at " + host + ":" + port, e);
        }
    }

    /// Starts a proxy on a port that the caller has reserved.
    public static TcpProxy at(
            ProxyLoop loop, InetSocketAddress address, InetSocketAddress target, Supplier<Interceptor> interceptors)
            throws IOException {
        return loop.add(new TcpProxy(loop, address, target, false, interceptors));
    }

    /// Starts a proxy that listens only while its target does. Clients then see "connection refused" as on a real
    /// network, for example followers until their leader opens its port. Needs Linux.
    public static TcpProxy mirroring(ProxyLoop loop, InetSocketAddress address, InetSocketAddress target)
            throws IOException {
        return loop.add(new TcpProxy(loop, address, target, true, () -> Interceptor.NONE));
    }

    public int port() {
        return address.getPort();
    }

    public String address() {
        return address.getAddress().getHostAddress() + ":" + port();
    }

    /// The bytes that the proxy has read so far for one direction, over all connections.
    public long bytes(Direction direction) {
        synchronized (loop) {
            return receivedBytes.getOrDefault(direction, 0L);
        }
    }

    /// The number of connections so far, including those that were closed at once.
    public int acceptedCount() {
        synchronized (loop) {
            return acceptedCount;
        }
    }

    /// From now on, closes an accepted connection if the target refuses the first attempt, as a service mesh does.
    public void disableRetries() {
        loop.update(() -> retriesTarget = false);
    }

    /// From now on, keeps an accepted connection open and silent if the target refuses the first attempt.
    public void hideRefusals() {
        disableRetries();
        loop.update(() -> hidesRefusals = true);
    }

    /// The number of connections that {@link #hideRefusals} has kept open.
    public int hiddenRefusals() {
        synchronized (loop) {
            return hiddenRefusals;
        }
    }

    /// Until {@link #heal}, new connections never reach the target, as with a full firewall table. Open ones work.
    public void dropNewConnections() {
        loop.update(() -> dropsNew = true);
    }

    /// Holds back all bytes in one direction until {@link #heal}, like a network that drops every packet: nothing is
    /// reset, and the bytes arrive afterwards. New connections are accepted, but do not reach the target.
    public void stall(Direction direction) {
        loop.update(() -> stalled.add(direction));
    }

    /// Holds back all bytes in both directions until {@link #heal}.
    public void stall() {
        loop.update(() -> stalled.addAll(EnumSet.allOf(Direction.class)));
    }

    /// Closes all connections, and also new ones until {@link #heal}.
    public void disconnect() {
        loop.update(() -> {
            rejecting = true;
            connections.forEach(ProxyConnection::close);
        });
    }

    /// Resets each open connection in the middle of its next message. New connections are not affected.
    public void resetMidMessage() {
        loop.update(() -> connections.forEach(ProxyConnection::resetMidMessage));
    }

    /// Adds latency in each direction until {@link #heal}. Opening a connection takes one round trip.
    public void delay(Duration oneWay) {
        loop.update(() -> delayNanos = oneWay.toNanos());
    }

    /// Limits the bandwidth of each direction of each connection until {@link #heal}; 0 means no limit.
    public void throttle(long maxBytesPerSecond) {
        loop.update(() -> bytesPerSecond = maxBytesPerSecond);
    }

    /// Gives new connections small receive buffers until {@link #heal}. Otherwise the kernel accepts megabytes before
    /// a throttled sender blocks.
    public void useSmallBuffers() {
        loop.update(() -> smallBuffers = true);
    }

    /// Ends all faults, delays and limits.
    public void heal() {
        loop.update(() -> {
            stalled.clear();
            rejecting = false;
            dropsNew = false;
            delayNanos = 0;
            bytesPerSecond = 0;
            smallBuffers = false;
        });
    }

    @Override
    public void close() {
        loop.remove(this);
    }

    @Override
    public String toString() {
        return "proxy from " + address + " to " + target;
    }
}
