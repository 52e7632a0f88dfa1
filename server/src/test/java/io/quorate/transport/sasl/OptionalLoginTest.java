package io.quorate.transport.sasl;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.sasl.Login;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A server with a smaller id that does not log in sends only its hello, and closes the connection.
final class OptionalLoginTest {
    private static final int HELLO_BYTES = 12;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHelloThatNothingFollowsCountsUnlessALoginIsRequired(boolean required) {
        var channel = new EmbeddedChannel();
        new PeerAuthentication(
                        null, Login.withPassword("a", "b"), required, new PeerPrincipals("", false), name -> name)
                .accept(channel, in -> HELLO_BYTES, cause -> {});

        assertThat(channel.writeInbound(Unpooled.wrappedBuffer(new byte[HELLO_BYTES])))
                .isFalse();

        assertThat(channel.finish()).isEqualTo(!required);
        if (!required) {
            ByteBuf hello = channel.readInbound();
            assertThat(hello.readableBytes()).isEqualTo(HELLO_BYTES);
            hello.release();
        }
    }
}
