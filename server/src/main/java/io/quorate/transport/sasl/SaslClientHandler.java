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
final class SaslClientHandler extends ByteToMessageDecoder {
    private final SaslStep.Action<ClientExchange> exchangeFactory;
    private final Promise<Channel> authenticated;
    private ClientExchange exchange;
    private boolean busy;

    @SuppressWarnings("NullAway.Init") // the exchange begins when this is added, before anything is read
    SaslClientHandler(SaslStep.Action<ClientExchange> exchangeFactory, Promise<Channel> authenticated) {
        this.exchangeFactory = exchangeFactory;
        this.authenticated = authenticated;
    }

    /// The result of a step: the token to send next.
    private record Outcome(ClientExchange exchange, byte @Nullable [] token) {}

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        SaslStep.run(
                context.channel(),
                () -> {
                    ClientExchange begun = exchangeFactory.run();
                    return new Outcome(begun, begun.initialToken());
                },
                opening -> {
                    exchange = opening.exchange();
                    send(context, opening.token());
                },
                failure -> fail(context, failure));
    }

    private void send(ChannelHandlerContext context, byte @Nullable [] token) {
        busy = false;
        var unused = context.writeAndFlush(
                SaslPacket.of(SaslPacket.Status.IN_PROGRESS, token).encode(context.alloc()));
        // Auto-read is off on a dialed connection, so request the reply explicitly.
        context.read();
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        SaslPacket packet = busy || authenticated.isDone() ? null : SaslPacket.read(in);
        if (packet == null) {
            if (!busy && !authenticated.isDone()) {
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
                SaslStep.run(
                        context.channel(),
                        () -> new Outcome(exchange, exchange.evaluate(packet.token())),
                        outcome -> send(context, outcome.token()),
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
        SaslStep.run(
                context.channel(),
                () -> new Outcome(exchange, exchange.evaluate(token)),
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
        authenticated.trySuccess(context.channel());
        context.pipeline().remove(this);
    }

    private void fail(ChannelHandlerContext context, Throwable failure) {
        authenticated.tryFailure(failure);
        var unused = context.close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        authenticated.tryFailure(new SaslException("SASL authentication failed: the peer closed the connection"));
        context.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        fail(context, cause);
    }
}
