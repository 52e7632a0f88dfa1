package io.quorate.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class TcpConnectTest {
    private final MultiThreadIoEventLoopGroup group = new MultiThreadIoEventLoopGroup(1, Sockets.ioHandlerFactory());
    private final EventLoop loop = group.next();
    private final CompletableFuture<Boolean> wasOpen = new CompletableFuture<>();

    @AfterEach
    void stop() {
        var _ = group.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
    }

    /// A TCP proxy does that while its server does not listen.
    @Test
    void theCallerGetsAConnectionBeforeThePeersImmediateClose() throws Exception {
        InetAddress host = InetAddress.getLoopbackAddress();
        try (ServerSocketChannel proxy = ServerSocketChannel.open().bind(new InetSocketAddress(host, 0))) {
            proxy.configureBlocking(false);
            var address = (InetSocketAddress) proxy.getLocalAddress();
            loop.execute(() -> {
                Future<Channel> result =
                        new TcpConnect(loop, address, _ -> CompletableFuture.completedFuture(host)).start();
                var _ = result.addListener(_ ->
                        wasOpen.complete(result.isSuccess() && result.getNow().isOpen()));
                closeBeforeNextPoll(proxy);
            });
            assertThat(wasOpen.get()).isTrue();
        }
    }

    private void closeBeforeNextPoll(ServerSocketChannel proxy) {
        try (SocketChannel accepted = proxy.accept()) {
            if (accepted == null) {
                loop.execute(() -> closeBeforeNextPoll(proxy));
            }
        } catch (IOException e) {
            wasOpen.completeExceptionally(e);
        }
    }
}
