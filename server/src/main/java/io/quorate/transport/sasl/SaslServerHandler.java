package io.quorate.transport.sasl;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.quorate.sasl.ServerExchange;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The accepting side of SASL between servers. Later handlers get no input until the peer has authenticated.
/// Then they also get the preamble.
final class SaslServerHandler extends ByteToMessageDecoder {
    private static final int MAX_ROUNDS = 5;

    private final SaslStep.Action<ServerExchange> exchangeFactory;
    private final boolean required;
    private final Preamble preamble;
    private final Consumer<String> onRejected;
    private @Nullable ServerExchange exchange;
    private int rounds;
    private boolean busy;
    private boolean done;

    /// @param required whether peers that do not authenticate are rejected
    /// @param onRejected receives the reason for a rejection
    SaslServerHandler(
            SaslStep.Action<ServerExchange> exchangeFactory,
            boolean required,
            Preamble preamble,
            Consumer<String> onRejected) {
        this.exchangeFactory = exchangeFactory;
        this.required = required;
        this.preamble = preamble;
        this.onRejected = onRejected;
    }

    /// The result of a step: the token to send next.
    private record Outcome(ServerExchange exchange, byte @Nullable [] token) {}

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (busy || done) {
            return;
        }
        int preambleBytes = preamble.bytes(in);
        Boolean isSasl = preambleBytes < 0 ? null : SaslPacket.startsAt(in, in.readerIndex() + preambleBytes);
        if (isSasl == null) {
            return;
        }
        if (!isSasl && exchange == null) {
            skipAuthentication(context);
            return;
        }
        SaslPacket packet =
                SaslPacket.read(in.slice(in.readerIndex() + preambleBytes, in.readableBytes() - preambleBytes));
        if (packet != null) {
            removePacket(in, preambleBytes, packet);
            evaluate(context, packet.token());
        }
    }

    /// Removes the packet from `in`, but keeps the preamble before it.
    private static void removePacket(ByteBuf in, int preambleBytes, SaslPacket packet) {
        int bytes = packet.bytes();
        int from = in.readerIndex();
        if (preambleBytes > 0) {
            byte[] kept = new byte[preambleBytes];
            in.getBytes(from, kept);
            in.setBytes(from + bytes, kept);
        }
        in.skipBytes(bytes);
    }

    /// The peer does not authenticate. That may be allowed, for enabling SASL in a rolling restart.
    private void skipAuthentication(ChannelHandlerContext context) {
        if (required) {
            reject(context, "SASL authentication is required, but the peer did not start it");
        } else {
            done = true;
            context.pipeline().remove(this);
        }
    }

    private void evaluate(ChannelHandlerContext context, byte[] token) {
        busy = true;
        SaslStep.run(
                context.channel(),
                () -> {
                    ServerExchange known = exchange == null ? exchangeFactory.run() : exchange;
                    return new Outcome(known, known.evaluate(token));
                },
                outcome -> answer(context, outcome),
                failure -> fail(context, String.valueOf(failure.getMessage())));
    }

    private void answer(ChannelHandlerContext context, Outcome outcome) {
        busy = false;
        exchange = outcome.exchange();
        if (outcome.exchange().isComplete()) {
            done = true;
            send(context, SaslPacket.Status.SUCCESS, outcome.token());
            outcome.exchange().close();
            context.pipeline().remove(this);
        } else if (++rounds > MAX_ROUNDS) {
            fail(context, "SASL authentication did not complete within " + MAX_ROUNDS + " rounds");
        } else {
            send(context, SaslPacket.Status.IN_PROGRESS, outcome.token());
        }
    }

    private static void send(ChannelHandlerContext context, SaslPacket.Status status, byte @Nullable [] token) {
        var unused = context.writeAndFlush(SaslPacket.of(status, token).encode(context.alloc()));
    }

    private void fail(ChannelHandlerContext context, String reason) {
        busy = false;
        send(context, SaslPacket.Status.ERROR, null);
        reject(context, reason);
    }

    private void reject(ChannelHandlerContext context, String reason) {
        done = true;
        onRejected.accept(reason);
        var unused = context.close();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        reject(context, cause.toString());
    }
}
