package io.quorate.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.concurrent.Future;
import io.quorate.Loopback;
import io.quorate.transport.EventLoops;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Both sides present a trusted certificate for the name `localhost`, without any IP address.
final class CertificateNamesTest {

    private static final EventLoopGroup LOOPS = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());

    @SuppressWarnings("NullAway.Init")
    private static KeyFile keys;

    @BeforeAll
    static void makeKeys(@TempDir Path directory) {
        keys = TestKeys.store(directory, "server");
    }

    @AfterAll
    static void end() {
        EventLoops.shutDown(LOOPS);
    }

    /// The result of a handshake. Failures are expected, and not logged.
    private static final class Outcome extends ChannelInboundHandlerAdapter {
        final CompletableFuture<Boolean> accepted = new CompletableFuture<>();

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof SslHandshakeCompletionEvent handshake) {
                accepted.complete(handshake.isSuccess());
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {}
    }

    /// A reverse lookup of 127.0.0.1 to `localhost` depends on a DNS server, which may lie.
    @ParameterizedTest
    @CsvSource({
        "localhost, true,  false, true",
        "127.0.0.1, true,  false, false",
        "127.0.0.1, false, false, true",
        "localhost, true,  true,  false"
    })
    void aNameIsNotLookedUpByItsAddress(String dialed, boolean ofServers, boolean ofClients, boolean accepted)
            throws Exception {
        Encryption encryption =
                Encryption.required(TestKeys.mutual(keys, keys, new TlsSettings.Names(ofServers, ofClients)));
        Outcome arrived = new Outcome();
        Channel port = new ServerBootstrap()
                .group(LOOPS)
                .channel(NioServerSocketChannel.class)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        encryption.accept(channel);
                        channel.pipeline().addLast(arrived);
                    }
                })
                .bind(Loopback.ANY_PORT)
                .sync()
                .channel();
        InetSocketAddress address = new InetSocketAddress(dialed, ((InetSocketAddress) port.localAddress()).getPort());
        Channel connection = new Bootstrap()
                .group(LOOPS)
                .channel(NioSocketChannel.class)
                .handler(new ChannelInboundHandlerAdapter())
                .connect(address)
                .sync()
                .channel();
        try {
            Future<Channel> handshake = Objects.requireNonNull(encryption.onDialed(connection, address));
            connection.pipeline().addLast(new Outcome());
            boolean byDialer = handshake.await().isSuccess();
            boolean byListener = arrived.accepted.get();
            assertThat(byDialer && byListener).isEqualTo(accepted);
        } finally {
            connection.close().sync();
            port.close().sync();
        }
    }
}
