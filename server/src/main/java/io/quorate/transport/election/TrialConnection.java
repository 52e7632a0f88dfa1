package io.quorate.transport.election;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.quorate.model.ServerId;
import io.quorate.transport.PeerDialer;
import io.quorate.transport.PeerFailure;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One new connection to a voter's election port, with the TLS and SASL of a real one. Its hello has the id
/// {@link #ID}, so that it replaces no connection. The voter answers with its own id, and closes.
final class TrialConnection extends ByteToMessageDecoder {
    /// ZooKeeper's first observers used the id above it.
    static final ServerId ID = new ServerId(Long.MAX_VALUE - 1);

    private final ElectionPort port;
    private final ServerId voter;
    private final Consumer<@Nullable PeerFailure> onResult;
    private boolean hasEnded;

    /// @param onResult called once; with null if the trial has succeeded
    TrialConnection(ElectionPort port, ServerId voter, Consumer<@Nullable PeerFailure> onResult) {
        this.port = port;
        this.voter = voter;
        this.onResult = onResult;
    }

    void start(EventLoop loop, List<InetSocketAddress> addresses) {
        int limitMillis = port.settings().connectTimeoutMillis();
        new PeerDialer(loop, port.setupSteps(ID), PeerDialer.RetryPolicy.ONE, limitMillis, this::onConnected, onResult)
                .start(addresses);
    }

    /// A dial also succeeds at a proxy without a target, and before TLS 1.3 rejects a certificate.
    private void onConnected(Channel channel) {
        channel.pipeline().addLast(this);
        channel.config().setAutoRead(true);
        var timeout = channel.eventLoop()
                .schedule(
                        () -> end(channel, PeerFailure.NO_ANSWER),
                        port.settings().connectTimeoutMillis(),
                        TimeUnit.MILLISECONDS);
        var _ = channel.closeFuture().addListener(_ -> {
            timeout.cancel(false);
            end(channel, new PeerFailure(PeerFailure.Cause.CONNECTION, "it closes the connection, and logs why"));
        });
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (in.readableBytes() >= Long.BYTES) {
            boolean isVoter = in.readLong() == voter.value();
            end(
                    context.channel(),
                    isVoter ? null : new PeerFailure(PeerFailure.Cause.CONNECTION, "another server has its address"));
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        end(context.channel(), PeerFailure.of(cause));
    }

    private void end(Channel channel, @Nullable PeerFailure failure) {
        if (!hasEnded) {
            hasEnded = true;
            var _ = channel.close();
            onResult.accept(failure);
        }
    }
}
