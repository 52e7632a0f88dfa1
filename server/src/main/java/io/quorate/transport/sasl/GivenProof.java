package io.quorate.transport.sasl;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.util.concurrent.Promise;
import io.quorate.sasl.ClientExchange;
import java.util.List;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/// The dialing side of SASL between servers. It completes when the peer reports success, and passes later input
/// to the next handlers.
final class GivenProof extends ByteToMessageDecoder {
    private final Step.Turn<ClientExchange> beginning;
    private final Promise<Channel> proved;
    private ClientExchange exchange;
    private boolean busy;

    @SuppressWarnings("NullAway.Init") // the exchange begins when this is added, before anything is read
    GivenProof(Step.Turn<ClientExchange> beginning, Promise<Channel> proved) {
        this.beginning = beginning;
        this.proved = proved;
    }

    /// The result of a step: the token to send next.
    private record Outcome(ClientExchange exchange, byte @Nullable [] token) {}

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        Step.take(
                context.channel(),
                () -> {
                    ClientExchange begun = beginning.take();
                    return new Outcome(begun, begun.opening());
                },
                opening -> {
                    exchange = opening.exchange();
                    say(context, opening.token());
                },
                failure -> fail(context, failure));
    }

    private void say(ChannelHandlerContext context, byte @Nullable [] token) {
        busy = false;
        var unused = context.writeAndFlush(
                ProofPacket.of(ProofPacket.Status.IN_PROGRESS, token).written(context.alloc()));
        // Auto-read is off on a dialed connection, so request the reply explicitly.
        context.read();
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        ProofPacket packet = busy || proved.isDone() ? null : ProofPacket.read(in);
        if (packet == null) {
            if (!busy && !proved.isDone()) {
                context.read();
            }
            return;
        }
        switch (packet.status()) {
            case ERROR ->
                fail(
                        context,
                        new SaslException("SASL authentication failed: the peer rejected this server's credentials"));
            case SUCCESS -> succeed(context, packet.token());
            case IN_PROGRESS -> {
                busy = true;
                Step.take(
                        context.channel(),
                        () -> new Outcome(exchange, exchange.answer(packet.token())),
                        outcome -> say(context, outcome.token()),
                        failure -> fail(context, failure));
            }
        }
    }

    private void succeed(ChannelHandlerContext context, byte[] token) {
        if (exchange.isComplete()) {
            finish(context);
            return;
        }
        busy = true;
        Step.take(
                context.channel(),
                () -> new Outcome(exchange, exchange.answer(token)),
                ignored -> {
                    if (exchange.isComplete()) {
                        finish(context);
                    } else {
                        fail(
                                context,
                                new SaslException("SASL authentication failed: the peer reported success too early"));
                    }
                },
                failure -> fail(context, failure));
    }

    private void finish(ChannelHandlerContext context) {
        exchange.close();
        // Completing the promise adds the next handler. Removing this one then passes it the buffered input.
        proved.trySuccess(context.channel());
        context.pipeline().remove(this);
    }

    private void fail(ChannelHandlerContext context, Throwable failure) {
        proved.tryFailure(failure);
        var unused = context.close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        proved.tryFailure(new SaslException("SASL authentication failed: the peer closed the connection"));
        context.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        fail(context, cause);
    }
}
