package io.quorate.transport.sasl;

import io.netty.channel.Channel;
import java.util.function.Consumer;
import javax.security.sasl.SaslException;

/// Runs one step of a SASL exchange outside the event loop, since it may be slow.
final class SaslStep {
    private SaslStep() {}

    interface Action<T> {
        T run() throws SaslException;
    }

    /// Calls exactly one of the two callbacks, on the event loop of `channel`.
    static <T> void run(Channel channel, Action<T> action, Consumer<T> onSuccess, Consumer<SaslException> onFailure) {
        Thread.ofVirtual().name("sasl").start(() -> {
            try {
                T outcome = action.run();
                channel.eventLoop().execute(() -> onSuccess.accept(outcome));
            } catch (SaslException e) {
                channel.eventLoop().execute(() -> onFailure.accept(e));
            }
        });
    }
}
