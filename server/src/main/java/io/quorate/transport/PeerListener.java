package io.quorate.transport;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.SocketChannel;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Listens for other servers on one address. If the bind fails (the port is in use, the name does not resolve,
/// the interface is missing), it retries until it is closed.
///
/// Only the owner may call `open` and `close`.
public final class PeerListener {
    private static final Logger LOG = LoggerFactory.getLogger(PeerListener.class);
    private static final int FIRST_PAUSE_MILLIS = 20;
    private static final int MAX_PAUSE_MILLIS = 1_000;
    private static final long WARNING_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final String purpose;
    private final InetSocketAddress address;
    private final EventLoopGroup loops;
    private final Consumer<SocketChannel> admit;
    private @Nullable Binding binding;

    /// @param purpose `learners` or `elections`
    /// @param loops serve the accepted connections, and call `admit`
    public PeerListener(
            String purpose, InetSocketAddress address, EventLoopGroup loops, Consumer<SocketChannel> admit) {
        this.purpose = purpose;
        this.address = address;
        this.loops = loops;
        this.admit = admit;
    }

    /// One listener for each of `addresses`, reusing those in `present`.
    public static List<PeerListener> at(
            List<InetSocketAddress> addresses,
            List<PeerListener> present,
            Function<InetSocketAddress, PeerListener> factory) {
        return addresses.stream()
                .map(address -> present.stream()
                        .filter(listener -> listener.address.equals(address))
                        .findFirst()
                        .orElseGet(() -> factory.apply(address)))
                .toList();
    }

    /// The bound address; null if it is not listening.
    @Nullable
    public InetSocketAddress boundAddress() {
        Channel opened = channel();
        return opened == null ? null : (InetSocketAddress) opened.localAddress();
    }

    /// The listening channel, which is the parent of the accepted ones; null if it is not listening.
    public synchronized @Nullable Channel channel() {
        return binding == null ? null : binding.channel;
    }

    /// Why the last bind failed; empty if it succeeded or has not been tried.
    public synchronized Optional<Failure> failure() {
        return Optional.ofNullable(binding).map(started -> started.failure);
    }

    public record Failure(String message, Throwable cause) {
        public boolean isUnknownHost() {
            return cause instanceof UnknownHostException;
        }
    }

    /// Binds synchronously if the address is resolved. Otherwise resolves and binds in the background.
    public void open() {
        Binding started = new Binding();
        synchronized (this) {
            binding = started;
        }
        if (address.isUnresolved()) {
            started.resolveAndBind();
        } else {
            started.onBindResult(address, started.bind(address).awaitUninterruptibly());
        }
    }

    /// Returns when the port is free again.
    public void close() {
        Binding ended;
        Channel channel;
        synchronized (this) {
            ended = binding;
            channel = ended == null ? null : ended.channel;
            binding = null;
        }
        if (channel != null) {
            // An event loop that shuts down may leave its channels open forever.
            channel.close().awaitUninterruptibly();
        }
        if (ended != null) {
            EventLoops.shutDown(ended.acceptLoop);
        }
    }

    private synchronized boolean isCurrent(Binding candidate) {
        return candidate.equals(binding);
    }

    /// The state from one `open` to the next `close`.
    private final class Binding {
        /// A separate event loop, because `open` and `close` wait for it, so it must never wait for their
        /// caller. It is shut down at `close`: the OS frees the port only when the loop has deregistered the
        /// channel, which may be long after the channel reports that it is closed.
        private final EventLoopGroup acceptLoop = EventLoops.named("accept-" + purpose, 1);

        private @Nullable Channel channel;
        private @Nullable Failure failure;
        private int pauseMillis = FIRST_PAUSE_MILLIS;
        private long warnedAtNanos;

        /// Resolves the name again for each attempt, on a separate thread, since that may be slow.
        void resolveAndBind() {
            Thread.ofVirtual().name("look up " + address.getHostString()).start(() -> {
                InetSocketAddress resolved = ListenSockets.resolved(address);
                if (resolved.isUnresolved()) {
                    failed(resolved, new UnknownHostException(address.getHostString()));
                } else {
                    tryBind(resolved);
                }
            });
        }

        private void tryBind(InetSocketAddress resolved) {
            synchronized (PeerListener.this) {
                if (isCurrent(this)) {
                    var unused = bind(resolved).addListener(bound -> onBindResult(resolved, (ChannelFuture) bound));
                }
            }
        }

        ChannelFuture bind(InetSocketAddress resolved) {
            return ListenSockets.bootstrap(acceptLoop, loops, admit).bind(resolved);
        }

        void onBindResult(InetSocketAddress resolved, ChannelFuture bound) {
            if (!bound.isSuccess()) {
                failed(resolved, bound.cause());
            } else if (!keep(bound.channel())) {
                var unused = bound.channel().close();
            }
        }

        private boolean keep(Channel opened) {
            synchronized (PeerListener.this) {
                if (!isCurrent(this)) {
                    return false;
                }
                channel = opened;
                if (failure != null) {
                    LOG.info("Listening for {} on {} after a retry", purpose, opened.localAddress());
                }
                failure = null;
                return true;
            }
        }

        private void failed(InetSocketAddress at, Throwable cause) {
            String message = ListenSockets.bindFailureMessage(purpose, at, cause);
            synchronized (PeerListener.this) {
                if (!isCurrent(this)) {
                    return;
                }
                long now = System.nanoTime();
                if (failure == null || now - warnedAtNanos >= WARNING_INTERVAL_NANOS) {
                    warnedAtNanos = now;
                    LOG.warn("{} Trying again.", message);
                }
                failure = new Failure(message, cause);
                var unused = acceptLoop.schedule(this::resolveAndBind, pauseMillis, TimeUnit.MILLISECONDS);
                pauseMillis = Math.min(2 * pauseMillis, MAX_PAUSE_MILLIS);
            }
        }
    }
}
