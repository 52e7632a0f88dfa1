package io.quorate.transport;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.SocketChannel;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Listens for other servers on one address. If the bind fails (the port is in use, the name does not resolve,
/// the interface is missing), it retries until it is closed.
public final class PeerListener {
    private static final Logger LOG = LoggerFactory.getLogger(PeerListener.class);
    private static final int FIRST_PAUSE_MILLIS = 20;
    private static final int MAX_PAUSE_MILLIS = 1_000;
    private static final long WARNING_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final String purpose;
    private final InetSocketAddress address;
    private final ServerBootstrap bootstrap;

    /// A separate event loop, because `open` and `close` wait for it, so it must never wait for their
    /// caller. It is shut down at `close`: the OS frees the port only when the loop has deregistered the
    /// channel, which may be long after the channel reports that it is closed.
    private final EventLoopGroup acceptLoop;

    private final CountDownLatch firstAttempt = new CountDownLatch(1);

    // Guarded by this.
    private boolean closed;
    private @Nullable Channel channel;
    private @Nullable PortUnavailableException failure;
    private int pauseMillis = FIRST_PAUSE_MILLIS;
    private long warnedAtNanos;

    private PeerListener(
            String purpose, InetSocketAddress address, EventLoopGroup loops, Consumer<SocketChannel> admit) {
        this.purpose = purpose;
        this.address = address;
        acceptLoop = EventLoops.named("accept-" + purpose, 1);
        bootstrap = ListenSockets.bootstrap(acceptLoop, loops, admit);
    }

    /// Binds synchronously if the address is resolved. Otherwise resolves and binds in the background.
    ///
    /// @param purpose `learners` or `elections`
    /// @param loops serve the accepted connections, and call `admit`
    public static PeerListener open(
            String purpose, InetSocketAddress address, EventLoopGroup loops, Consumer<SocketChannel> admit) {
        PeerListener listener = new PeerListener(purpose, address, loops, admit);
        if (address.isUnresolved()) {
            listener.resolveAndBind();
        } else {
            listener.onBindResult(address, listener.bootstrap.bind(address).awaitUninterruptibly());
        }
        return listener;
    }

    /// Returns one listener for each of `addresses`, reusing those in `present`. The others in `present` are closed
    /// before a new one is opened.
    public static List<PeerListener> move(
            List<PeerListener> present,
            List<InetSocketAddress> addresses,
            Function<InetSocketAddress, PeerListener> open) {
        present.stream()
                .filter(listener -> !addresses.contains(listener.address))
                .forEach(PeerListener::close);
        return addresses.stream()
                .map(address -> present.stream()
                        .filter(listener -> listener.address.equals(address))
                        .findFirst()
                        .orElseGet(() -> open.apply(address)))
                .toList();
    }

    /// Returns when the first bind has succeeded or failed, or after that time.
    public void awaitFirstAttempt(long millis) {
        try {
            var _ = firstAttempt.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// The bound address; null if it is not listening.
    public synchronized @Nullable InetSocketAddress boundAddress() {
        return channel == null ? null : (InetSocketAddress) channel.localAddress();
    }

    /// Why the last bind failed; empty if it succeeded or has not been tried.
    public synchronized Optional<PortUnavailableException> failure() {
        return Optional.ofNullable(failure);
    }

    /// Returns when the port is free again.
    public void close() {
        Channel opened;
        synchronized (this) {
            closed = true;
            opened = channel;
            channel = null;
        }
        if (opened != null) {
            // An event loop that shuts down may leave its channels open forever.
            opened.close().awaitUninterruptibly();
        }
        EventLoops.shutDown(acceptLoop);
    }

    /// Resolves the name again for each attempt.
    private void resolveAndBind() {
        if (!address.isUnresolved()) {
            tryBind(address);
            return;
        }
        var _ = HostNames.SYSTEM.lookUp(address.getHostString()).whenComplete((host, unknown) -> {
            if (unknown == null) {
                tryBind(new InetSocketAddress(host, address.getPort()));
            } else {
                failed(address, unknown);
            }
        });
    }

    private synchronized void tryBind(InetSocketAddress resolved) {
        if (!closed) {
            var _ = bootstrap.bind(resolved).addListener(bound -> onBindResult(resolved, (ChannelFuture) bound));
        }
    }

    private synchronized void onBindResult(InetSocketAddress resolved, ChannelFuture bound) {
        if (!bound.isSuccess()) {
            failed(resolved, bound.cause());
        } else if (closed) {
            var _ = bound.channel().close();
        } else {
            channel = bound.channel();
            if (failure != null) {
                LOG.info("Listening for {} on {} after a retry", purpose, channel.localAddress());
            }
            failure = null;
            firstAttempt.countDown();
        }
    }

    private void failed(InetSocketAddress at, Throwable cause) {
        firstAttempt.countDown();
        // Outside the lock, since it may resolve the name.
        var unavailable = new PortUnavailableException(purpose, at, cause);
        synchronized (this) {
            if (closed) {
                return;
            }
            long now = System.nanoTime();
            if (failure == null || now - warnedAtNanos >= WARNING_INTERVAL_NANOS) {
                warnedAtNanos = now;
                LOG.warn("{} Trying again.", unavailable.getMessage());
            }
            failure = unavailable;
            var _ = acceptLoop.schedule(this::resolveAndBind, pauseMillis, TimeUnit.MILLISECONDS);
            pauseMillis = Math.min(2 * pauseMillis, MAX_PAUSE_MILLIS);
        }
    }
}
