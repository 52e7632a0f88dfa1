package io.quorate.benchmark.etcd;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2ConnectionEncoder;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2Headers;
import io.quorate.benchmark.load.Endpoint;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/// A gRPC server with scripted replies, for requests that fit into one frame.
final class ScriptedMember implements AutoCloseable {
    /// The bodies of all requests, as hexadecimal text.
    final List<String> requests = new CopyOnWriteArrayList<>();

    private final EventLoopGroup thread = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final Channel listening;

    sealed interface Reply {}

    record Success(byte[] body) implements Reply {}

    record Failure(int status, String message) implements Reply {}

    record Disconnect() implements Reply {}

    /// @param together it waits for this many requests of a connection, and replies to the last one first
    /// @param script the reply to the request with this number, from 0
    ScriptedMember(int together, IntFunction<Reply> script) {
        listening = new ServerBootstrap()
                .group(thread)
                .channel(NioServerSocketChannel.class)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline()
                                .addLast(new Http2ConnectionHandlerBuilder()
                                        .server(true)
                                        .gracefulShutdownTimeoutMillis(0)
                                        .frameListener(new Listener(together, script))
                                        .build());
                    }
                })
                .bind(InetAddress.getLoopbackAddress(), 0)
                .syncUninterruptibly()
                .channel();
    }

    Endpoint endpoint() {
        return Endpoint.plain((InetSocketAddress) listening.localAddress());
    }

    private final class Listener extends Http2FrameAdapter {
        private final int together;
        private final IntFunction<Reply> script;
        private final List<Runnable> waiting = new ArrayList<>();

        Listener(int together, IntFunction<Reply> script) {
            this.together = together;
            this.script = script;
        }

        @Override
        public int onDataRead(ChannelHandlerContext ctx, int stream, ByteBuf data, int padding, boolean last) {
            Reply reply = script.apply(requests.size());
            requests.add(ByteBufUtil.hexDump(data));
            waiting.add(() -> send(ctx, stream, reply));
            if (waiting.size() == together) {
                waiting.reversed().forEach(Runnable::run);
                waiting.clear();
            }
            return data.readableBytes() + padding;
        }
    }

    private static void send(ChannelHandlerContext ctx, int stream, Reply reply) {
        Http2ConnectionEncoder out = ((Http2ConnectionHandler) ctx.handler()).encoder();
        Http2Headers headers = new DefaultHttp2Headers().status("200");
        switch (reply) {
            case Success success -> {
                var _ = out.writeHeaders(ctx, stream, headers, 0, false, ctx.newPromise());
                var _ = out.writeData(ctx, stream, Unpooled.wrappedBuffer(success.body()), 0, false, ctx.newPromise());
                Http2Headers trailers = new DefaultHttp2Headers().setInt("grpc-status", 0);
                var _ = out.writeHeaders(ctx, stream, trailers, 0, true, ctx.newPromise());
            }
            case Failure failure -> {
                headers.setInt("grpc-status", failure.status()).set("grpc-message", failure.message());
                var _ = out.writeHeaders(ctx, stream, headers, 0, true, ctx.newPromise());
            }
            case Disconnect _ -> {
                var _ = ctx.close();
            }
        }
    }

    @Override
    public void close() {
        var _ = thread.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
