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
final class WantedProof extends ByteToMessageDecoder {
    private static final int MOST_ROUNDS = 5;

    private final Step.Turn<ServerExchange> beginning;
    private final boolean required;
    private final Greeting greeting;
    private final Consumer<String> complaint;
    private @Nullable ServerExchange exchange;
    private int rounds;
    private boolean busy;
    private boolean over;

    /// @param required whether peers that do not authenticate are rejected
    /// @param complaint receives the reason for a rejection
    WantedProof(Step.Turn<ServerExchange> beginning, boolean required, Greeting greeting, Consumer<String> complaint) {
        this.beginning = beginning;
        this.required = required;
        this.greeting = greeting;
        this.complaint = complaint;
    }

    /// The result of a step: the token to send next.
    private record Outcome(ServerExchange exchange, byte @Nullable [] token) {}

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (busy || over) {
            return;
        }
        int first = greeting.bytes(in);
        Boolean proves = first < 0 ? null : ProofPacket.begins(in, in.readerIndex() + first);
        if (proves == null) {
            return;
        }
        if (!proves && exchange == null) {
            passBy(context);
            return;
        }
        ProofPacket packet = ProofPacket.read(in.slice(in.readerIndex() + first, in.readableBytes() - first));
        if (packet != null) {
            forget(in, first, packet);
            judge(context, packet.token());
        }
    }

    /// Removes the packet from `in`, but keeps the preamble before it.
    private static void forget(ByteBuf in, int first, ProofPacket packet) {
        int bytes = packet.bytes();
        int from = in.readerIndex();
        if (first > 0) {
            byte[] kept = new byte[first];
            in.getBytes(from, kept);
            in.setBytes(from + bytes, kept);
        }
        in.skipBytes(bytes);
    }

    /// The peer does not authenticate. That may be allowed, for enabling SASL in a rolling restart.
    private void passBy(ChannelHandlerContext context) {
        if (required) {
            refuse(context, "SASL authentication is required, but the peer did not start it");
        } else {
            over = true;
            context.pipeline().remove(this);
        }
    }

    private void judge(ChannelHandlerContext context, byte[] token) {
        busy = true;
        Step.take(
                context.channel(),
                () -> {
                    ServerExchange known = exchange == null ? beginning.take() : exchange;
                    return new Outcome(known, known.answer(token));
                },
                outcome -> answer(context, outcome),
                failure -> fail(context, String.valueOf(failure.getMessage())));
    }

    private void answer(ChannelHandlerContext context, Outcome outcome) {
        busy = false;
        exchange = outcome.exchange();
        if (outcome.exchange().isComplete()) {
            over = true;
            say(context, ProofPacket.Status.SUCCESS, outcome.token());
            outcome.exchange().close();
            context.pipeline().remove(this);
        } else if (++rounds > MOST_ROUNDS) {
            fail(context, "SASL authentication did not complete within " + MOST_ROUNDS + " rounds");
        } else {
            say(context, ProofPacket.Status.IN_PROGRESS, outcome.token());
        }
    }

    private static void say(ChannelHandlerContext context, ProofPacket.Status status, byte @Nullable [] token) {
        var unused = context.writeAndFlush(ProofPacket.of(status, token).written(context.alloc()));
    }

    private void fail(ChannelHandlerContext context, String why) {
        busy = false;
        say(context, ProofPacket.Status.ERROR, null);
        refuse(context, why);
    }

    private void refuse(ChannelHandlerContext context, String why) {
        over = true;
        complaint.accept(why);
        var unused = context.close();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        refuse(context, cause.toString());
    }
}
