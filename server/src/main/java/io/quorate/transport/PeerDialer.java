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
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Connects to one peer. It tries all addresses in parallel, each several times, and the first connection wins.
/// Host names are resolved again for each attempt, on a separate thread, since that may block. Everything else
/// runs on the event loop that will own the connection.
public final class PeerDialer {
    /// How often each address is tried, and the pause after a failure. The first pauses are shorter, since a
    /// new leader may open its port just after its followers first try to connect.
    public record Tries(int count, int pauseMillis) {
        public static final Tries ONE = new Tries(1, 0);

        private static final int FIRST_PAUSE_MILLIS = 5;

        int pauseMillisAfter(int attempt) {
            return Math.min(pauseMillis, FIRST_PAUSE_MILLIS << Math.min(attempt - 1, 16));
        }
    }

    /// A step between the TCP connect and the use of a connection, such as a TLS or SASL handshake.
    public interface Preliminary {
        /// @param host the address that was dialed, before name resolution
        /// @return completes when the step is done; null if there is nothing to wait for
        @Nullable
        Future<?> begin(Channel channel, InetSocketAddress host);
    }

    /// Receives the result. Exactly one method is called, once, on the event loop, unless the dial is canceled.
    public interface Outcome {
        /// The connection is established. It is not read until the receiver enables reading.
        void connected(Channel channel);

        /// @param why the last failure, for the log
        void failed(String why);
    }

    private final EventLoop loop;
    private final List<Preliminary> preliminaries;
    private final Tries tries;
    private final long deadlineNanos;
    private final Outcome outcome;
    private final List<Channel> underWay = new ArrayList<>();
    private int addressesLeft;
    private boolean over;
    private @Nullable Future<?> limit;

    public PeerDialer(
            EventLoop loop, List<Preliminary> preliminaries, Tries tries, long timeoutMillis, Outcome outcome) {
        this.loop = loop;
        this.preliminaries = List.copyOf(preliminaries);
        this.tries = tries;
        this.deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        this.outcome = outcome;
    }

    /// Starts connecting. Must run on the event loop.
    public void start(List<InetSocketAddress> addresses) {
        addressesLeft = addresses.size();
        if (addresses.isEmpty()) {
            over = true;
            outcome.failed("no address is known");
            return;
        }
        addresses.forEach(address -> resolve(address, 1));
        limit = loop.schedule(() -> end("timed out"), remainingMillis(), TimeUnit.MILLISECONDS);
    }

    /// Stops connecting without calling the {@link Callback}. Must run on the event loop.
    public void cancel() {
        over(null);
    }

    private void resolve(InetSocketAddress address, int attempt) {
        Thread.ofVirtual().name("resolve " + address.getHostString()).start(() -> {
            InetSocketAddress resolved = new InetSocketAddress(address.getHostString(), address.getPort());
            try {
                loop.execute(() -> connect(address, resolved, attempt));
            } catch (RejectedExecutionException ignored) {
                // The port has been closed.
            }
        });
    }

    private void connect(InetSocketAddress address, InetSocketAddress resolved, int attempt) {
        if (over) {
            return;
        }
        if (resolved.isUnresolved()) {
            retry(address, attempt, "the name " + address.getHostString() + " is not known");
            return;
        }
        ChannelFuture connecting = new Bootstrap()
                .group(loop)
                .channel(Sockets.connections())
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.AUTO_READ, false)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) Math.max(1, remainingMillis()))
                .handler(new ChannelInboundHandlerAdapter())
                .connect(resolved);
        underWay.add(connecting.channel());
        var unused = connecting.addListener(
                (ChannelFutureListener) done -> proceed(done, done.channel(), address, attempt, 0));
    }

    /// Runs the next setup step, or finishes the attempt.
    ///
    /// @param last the result of the previous step
    /// @param next the index of the next step
    private void proceed(Future<?> last, Channel channel, InetSocketAddress address, int attempt, int next) {
        if (!last.isSuccess() || next == preliminaries.size()) {
            answered(last, channel, address, attempt);
            return;
        }
        Future<?> following = preliminaries.get(next).begin(channel, address);
        if (following == null) {
            proceed(last, channel, address, attempt, next + 1);
        } else {
            var unused = following.addListener(done -> proceed(done, channel, address, attempt, next + 1));
        }
    }

    /// @param end succeeded if the connection is ready for use
    private void answered(Future<?> end, Channel channel, InetSocketAddress address, int attempt) {
        underWay.remove(channel);
        if (!end.isSuccess()) {
            var unused = channel.close();
            retry(address, attempt, String.valueOf(end.cause().getMessage()));
        } else if (over) {
            var unused = channel.close();
        } else {
            over(channel);
            outcome.connected(channel);
        }
    }

    private void retry(InetSocketAddress address, int attempt, String why) {
        if (over) {
            return;
        }
        int pauseMillis = tries.pauseMillisAfter(attempt);
        if (attempt < tries.count() && remainingMillis() > pauseMillis) {
            var unused = loop.schedule(
                    () -> {
                        if (!over) {
                            resolve(address, attempt + 1);
                        }
                    },
                    pauseMillis,
                    TimeUnit.MILLISECONDS);
        } else if (--addressesLeft == 0) {
            end(why);
        }
    }

    private void end(String why) {
        if (!over) {
            cancel();
            outcome.failed(why);
        }
    }

    private void over(@Nullable Channel winner) {
        over = true;
        if (limit != null) {
            limit.cancel(false);
        }
        for (Channel channel : List.copyOf(underWay)) {
            if (!channel.equals(winner)) {
                var unused = channel.close();
            }
        }
    }

    private long remainingMillis() {
        return TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime());
    }
}
