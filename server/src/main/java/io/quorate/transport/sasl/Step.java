package io.quorate.transport.sasl;

import io.netty.channel.Channel;
import java.util.function.Consumer;
import javax.security.sasl.SaslException;

/// Runs one step of a SASL exchange outside the event loop, since it may be slow.
final class Step {
    private Step() {}

    interface Turn<T> {
        T take() throws SaslException;
    }

    /// Calls exactly one of the two callbacks, on the event loop of `channel`.
    static <T> void take(Channel channel, Turn<T> turn, Consumer<T> then, Consumer<SaslException> otherwise) {
        Thread.ofVirtual().name("proof").start(() -> {
            try {
                T outcome = turn.take();
                channel.eventLoop().execute(() -> then.accept(outcome));
            } catch (SaslException e) {
                channel.eventLoop().execute(() -> otherwise.accept(e));
            }
        });
    }
}
