package io.quorate.transport.sasl;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.util.concurrent.Promise;
import io.quorate.sasl.ClientExchange;
import io.quorate.sasl.Login;
import io.quorate.sasl.Service;
import java.util.List;
import java.util.function.Consumer;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/// The dialing side of SASL between servers. It completes when the peer reports success, and passes later input
/// to the next handlers.
final class SaslClientHandler extends ByteToMessageDecoder {
    private final Login login;
    private final String principal;
    private final Promise<Channel> authenticated;
    private volatile ClientExchange exchange;
    private boolean busy;

    /// @param principal the Kerberos principal of the peer
    @SuppressWarnings("NullAway.Init") // the exchange begins when this is added, before anything is read
    SaslClientHandler(Login login, String principal, Promise<Channel> authenticated) {
        this.login = login;
        this.principal = principal;
        this.authenticated = authenticated;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        SaslStep.run(context.channel(), this::begin, token -> send(context, token), failure -> fail(context, failure));
    }

    private byte[] begin() throws SaslException {
        exchange = new ClientExchange(login, Service.PEERS, principal);
        return exchange.initialToken();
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
        if (busy || authenticated.isDone()) {
            return;
        }
        SaslPacket packet = SaslPacket.read(in);
        if (packet == null) {
            context.read();
            return;
        }
        switch (packet.status()) {
            case ERROR -> fail(context, failure("the peer rejected this server's credentials"));
            case SUCCESS -> succeed(context, packet.token());
            case IN_PROGRESS -> evaluate(context, packet.token(), next -> send(context, next));
        }
    }

    private void evaluate(ChannelHandlerContext context, byte[] token, Consumer<byte @Nullable []> onEvaluated) {
        busy = true;
        SaslStep.run(context.channel(), () -> exchange.evaluate(token), onEvaluated, failure -> fail(context, failure));
    }

    private void succeed(ChannelHandlerContext context, byte[] token) {
        if (exchange.isComplete()) {
            finish(context);
        } else {
            evaluate(context, token, ignored -> finish(context));
        }
    }

    private void finish(ChannelHandlerContext context) {
        if (!exchange.isComplete()) {
            fail(context, failure("the peer reported success too early"));
            return;
        }
        exchange.close();
        // Completing the promise adds the next handler. Removing this one then passes it the buffered input.
        authenticated.trySuccess(context.channel());
        context.pipeline().remove(this);
    }

    private static SaslException failure(String reason) {
        return new SaslException("SASL authentication failed: " + reason);
    }

    private void fail(ChannelHandlerContext context, Throwable failure) {
        authenticated.tryFailure(failure);
        var unused = context.close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        authenticated.tryFailure(failure("the peer closed the connection"));
        context.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        fail(context, cause);
    }
}
