package io.quorate.transport.election;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/// Lets the peer close a connection that has carried only a hello. With TLS 1.3 the peer still sends a session
/// ticket. A closed socket would answer that with a reset, and the peer would lose the hello.
final class AwaitedClose extends SimpleChannelInboundHandler<Object> {
    private final int timeoutMillis;

    AwaitedClose(int timeoutMillis) {
        this.timeoutMillis = timeoutMillis;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        Runnable close = () -> {
            var unused = context.close();
        };
        Future<?> timeout = context.executor().schedule(close, timeoutMillis, TimeUnit.MILLISECONDS);
        var unused = context.channel().closeFuture().addListener(closed -> timeout.cancel(false));
        context.channel().config().setAutoRead(true);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, Object message) {
        // The peer sends its notifications on the connection that it dials.
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        var unused = context.close();
    }
}
