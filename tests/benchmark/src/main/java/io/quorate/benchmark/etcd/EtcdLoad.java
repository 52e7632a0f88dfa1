package io.quorate.benchmark.etcd;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.ResourceLeakDetector;
import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.JdkLoggerFactory;
import io.quorate.benchmark.load.Endpoint;
import io.quorate.benchmark.load.Load;
import io.quorate.benchmark.load.LoadFailure;
import io.quorate.benchmark.load.LoadStats;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// All clients of a measurement of etcd. The methods block.
public final class EtcdLoad implements AutoCloseable {
    /// For the last replies of a run, and for the compaction of a long history.
    private static final Duration REPLY_TIMEOUT = Duration.ofMinutes(2);

    static {
        // SLF4J would warn that it has no provider.
        InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
        // The detector records stack traces, with CPU time that etcd could use.
        ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.DISABLED);
    }

    private final EventLoopGroup threads;
    private final List<Client> clients = new ArrayList<>();

    private record Client(EventLoop thread, EtcdConnection connection) {}

    private EtcdLoad(int threads) {
        this.threads = new MultiThreadIoEventLoopGroup(threads, NioIoHandler.newFactory());
    }

    /// Opens `clients` connections, round-robin over the members, starting with the first.
    public static EtcdLoad connect(List<Endpoint> members, int clients, int threads) throws LoadFailure {
        var load = new EtcdLoad(Math.min(threads, clients));
        try {
            for (int client = 0; client < clients; client++) {
                load.open(members.get(client % members.size()));
            }
            return load;
        } catch (LoadFailure e) {
            load.close();
            throw e;
        }
    }

    private void open(Endpoint member) throws LoadFailure {
        var connection = new EtcdConnection(member);
        EventLoop thread = threads.next();
        var _ = new Bootstrap()
                .group(thread)
                .channel(NioSocketChannel.class)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline().addLast(connection.handlers());
                    }
                })
                .connect(member.address())
                .addListener(attempt -> {
                    if (!attempt.isSuccess()) {
                        connection.fail(
                                "accepts no connection: " + attempt.cause().getMessage());
                    }
                });
        await(connection.connected(), 0);
        clients.add(new Client(thread, connection));
    }

    /// Gives each client its calls and keeps `inFlight` of them in flight on each, for `sendNanos` or until all are
    /// sent. Then waits for the remaining replies, which count too.
    ///
    /// @throws LoadFailure if a member times out, closes a connection or resets a request
    public LoadStats run(List<Iterator<EtcdCall>> works, int inFlight, long sendNanos) throws LoadFailure {
        var ofThread = new HashMap<EventLoop, LoadStats>();
        clients.forEach(client -> ofThread.putIfAbsent(client.thread(), new LoadStats()));
        long cpuBefore = cpuNanos(ofThread.keySet());
        long begin = System.nanoTime();
        var running = new ArrayList<CompletableFuture<@Nullable Void>>();
        for (Client client : clients) {
            LoadStats stats = Objects.requireNonNull(ofThread.get(client.thread()));
            var work = new EtcdConnection.Work(
                    works.get(running.size()), inFlight, begin, sendNanos, stats, new CompletableFuture<>());
            running.add(work.done());
            client.thread().execute(() -> client.connection().begin(work));
        }
        for (CompletableFuture<@Nullable Void> done : running) {
            await(done, sendNanos == Load.UNTIL_EXHAUSTED ? 0 : sendNanos);
        }
        var sum = new LoadStats();
        sum.recordTimes(System.nanoTime() - begin, cpuNanos(ofThread.keySet()) - cpuBefore);
        ofThread.values().forEach(sum::add);
        return sum;
    }

    private static long cpuNanos(Iterable<EventLoop> loops) {
        long sum = 0;
        for (EventLoop loop : loops) {
            sum += CompletableFuture.supplyAsync(ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime, loop)
                    .join();
        }
        return sum;
    }

    private static void await(CompletableFuture<@Nullable Void> done, long sendNanos) throws LoadFailure {
        try {
            done.get(sendNanos + REPLY_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof LoadFailure failure) {
                throw failure;
            }
            throw new IllegalStateException(e);
        } catch (TimeoutException _) {
            throw new LoadFailure("etcd has not replied within " + REPLY_TIMEOUT.toSeconds() + " s");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new LoadFailure("interrupted");
        }
    }

    @Override
    public void close() {
        var _ = threads.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
