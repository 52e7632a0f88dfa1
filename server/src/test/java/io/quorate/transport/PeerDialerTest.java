package io.quorate.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.util.concurrent.Promise;
import io.quorate.Loopback;
import io.quorate.harness.Eventually;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// A peer with two addresses, and a login as the last setup step.
final class PeerDialerTest {
    private final MultiThreadIoEventLoopGroup group = new MultiThreadIoEventLoopGroup(1, Sockets.ioHandlerFactory());
    private final EventLoop loop = group.next();
    private final AtomicInteger connections = new AtomicInteger();
    private final List<Promise<Boolean>> logins = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Channel> connected = new CompletableFuture<>();

    @AutoClose
    private final ServerSocket peer;

    PeerDialerTest() throws IOException {
        peer = Loopback.listen();
    }

    @AfterEach
    void stop() {
        var _ = group.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
    }

    private void dialBothAddresses(long timeoutMillis) {
        PeerDialer.SetupStep count = (_, _) -> {
            connections.incrementAndGet();
            return null;
        };
        PeerDialer.SetupStep logIn = (_, _) -> {
            logins.add(loop.newPromise());
            return logins.getLast();
        };
        var dialer = new PeerDialer(
                loop, List.of(count, logIn), PeerDialer.RetryPolicy.ONE, timeoutMillis, connected::complete, _ -> {});
        dialer.takeTurnsInLastStep();
        InetSocketAddress address = Loopback.at(peer.getLocalPort());
        loop.execute(() -> dialer.start(List.of(address, address)));
        Eventually.holds("both connections are open", () -> connections.get() == 2);
    }

    @Test
    void theSecondConnectionLogsInOnlyAfterTheFirstHasFailed() throws Exception {
        dialBothAddresses(2L * Loopback.TIMEOUT_MILLIS);
        assertThat(loop.submit(logins::size).get()).isEqualTo(1);

        var _ = logins.getFirst().setFailure(new IOException("reset"));

        Eventually.holds("the second logs in", () -> logins.size() == 2);
        var _ = logins.getLast().setSuccess(true);
        assertThat(connected.get().isOpen()).isTrue();
    }

    @Test
    void aSilentConnectionLosesItsTurn() {
        dialBothAddresses(4000);

        Eventually.holds("the second logs in", () -> logins.size() == 2);
    }
}
