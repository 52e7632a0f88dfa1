package io.quorate.transport;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Connects to one peer. It tries all addresses in parallel, each several times, and the first connection wins.
/// Host names are resolved again for each attempt, on a separate thread, since that may block. Everything else
/// runs on the event loop that will own the connection.
public final class PeerDialer {
    /// How often each address is tried, and the pause after a failure. The first pauses are shorter, since a
    /// new leader may open its port just after its followers first try to connect.
    public record RetryPolicy(int count, int pauseMillis) {
        public static final RetryPolicy ONE = new RetryPolicy(1, 0);

        private static final int FIRST_PAUSE_MILLIS = 5;

        int pauseMillisAfter(int attempt) {
            return Math.min(pauseMillis, FIRST_PAUSE_MILLIS << Math.min(attempt - 1, 16));
        }
    }

    /// A step between the TCP connect and the use of a connection, such as a TLS or SASL handshake.
    public interface SetupStep {
        /// @param host the address that was dialed, before name resolution
        /// @return completes when the step is done; null if there is nothing to wait for
        @Nullable
        Future<?> begin(Channel channel, InetSocketAddress host);
    }

    private final EventLoop loop;
    private final List<SetupStep> setupSteps;
    private final RetryPolicy retryPolicy;
    private final long deadlineNanos;
    private final Consumer<Channel> onConnected;
    private final Consumer<String> onFailed;
    private final List<Channel> inFlight = new ArrayList<>();
    private int addressesLeft;
    private boolean done;
    private @Nullable Future<?> timeout;

    /// Exactly one of the two callbacks is called, once, on the event loop, unless the dial is canceled.
    ///
    /// @param onConnected receives the connection, which is not read until the receiver enables reading
    /// @param onFailed receives the last failure, for the log
    public PeerDialer(
            EventLoop loop,
            List<SetupStep> setupSteps,
            RetryPolicy retryPolicy,
            long timeoutMillis,
            Consumer<Channel> onConnected,
            Consumer<String> onFailed) {
        this.loop = loop;
        this.setupSteps = List.copyOf(setupSteps);
        this.retryPolicy = retryPolicy;
        this.deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        this.onConnected = onConnected;
        this.onFailed = onFailed;
    }

    /// Starts connecting. Must run on the event loop.
    public void start(List<InetSocketAddress> addresses) {
        addressesLeft = addresses.size();
        if (addresses.isEmpty()) {
            fail("no address is known");
            return;
        }
        addresses.forEach(address -> resolve(address, 1));
        timeout = loop.schedule(() -> fail("timed out"), remainingMillis(), TimeUnit.MILLISECONDS);
    }

    /// Stops connecting without calling a callback. Must run on the event loop.
    public void cancel() {
        done = true;
        if (timeout != null) {
            timeout.cancel(false);
        }
        for (Channel channel : List.copyOf(inFlight)) {
            var unused = channel.close();
        }
    }

    private void resolve(InetSocketAddress address, int attempt) {
        if (done) {
            return;
        }
        // A virtual thread would wait behind the TLS handshakes of all clients that reconnect after a failover.
        Thread.ofPlatform().daemon().name("resolve " + address.getHostString()).start(() -> {
            InetSocketAddress resolved = new InetSocketAddress(address.getHostString(), address.getPort());
            EventLoops.execute(loop, () -> connect(address, resolved, attempt));
        });
    }

    private void connect(InetSocketAddress address, InetSocketAddress resolved, int attempt) {
        if (done) {
            return;
        }
        if (resolved.isUnresolved()) {
            retry(address, attempt, "the name " + address.getHostString() + " is not known");
            return;
        }
        ChannelFuture connecting = new Bootstrap()
                .group(loop)
                .channel(Sockets.channelType())
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.AUTO_READ, false)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) Math.max(1, remainingMillis()))
                .handler(new ChannelInboundHandlerAdapter())
                .connect(resolved);
        inFlight.add(connecting.channel());
        var unused = connecting.addListener(
                (ChannelFutureListener) done -> runNextStep(done, done.channel(), address, attempt, 0));
    }

    /// Runs the next setup step, or finishes the attempt.
    ///
    /// @param last the result of the previous step
    /// @param next the index of the next step
    private void runNextStep(Future<?> last, Channel channel, InetSocketAddress address, int attempt, int next) {
        if (!last.isSuccess() || next == setupSteps.size()) {
            attemptFinished(last, channel, address, attempt);
            return;
        }
        Future<?> following = setupSteps.get(next).begin(channel, address);
        if (following == null) {
            runNextStep(last, channel, address, attempt, next + 1);
        } else {
            var unused = following.addListener(done -> runNextStep(done, channel, address, attempt, next + 1));
        }
    }

    /// @param result successful if the connection is ready for use
    private void attemptFinished(Future<?> result, Channel channel, InetSocketAddress address, int attempt) {
        inFlight.remove(channel);
        if (!result.isSuccess()) {
            var unused = channel.close();
            retry(address, attempt, String.valueOf(result.cause().getMessage()));
        } else if (done) {
            var unused = channel.close();
        } else {
            // This attempt has won, so the others stop.
            cancel();
            onConnected.accept(channel);
        }
    }

    private void retry(InetSocketAddress address, int attempt, String reason) {
        if (done) {
            return;
        }
        int pauseMillis = retryPolicy.pauseMillisAfter(attempt);
        if (attempt < retryPolicy.count() && remainingMillis() > pauseMillis) {
            var unused = loop.schedule(() -> resolve(address, attempt + 1), pauseMillis, TimeUnit.MILLISECONDS);
        } else if (--addressesLeft == 0) {
            fail(reason);
        }
    }

    private void fail(String reason) {
        if (!done) {
            cancel();
            onFailed.accept(reason);
        }
    }

    private long remainingMillis() {
        return TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime());
    }
}
