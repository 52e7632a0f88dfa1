package io.quorate.transport.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

final class LinkActivityTest {
    @Test
    void aWriteWithoutDirectMemoryEndsTheLinkWithItsCause() {
        var socket = new ChannelOutboundHandlerAdapter() {
            @Override
            public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
                throw new OutOfMemoryError("Direct buffer memory");
            }
        };
        var channel = new EmbeddedChannel(socket, new LinkActivity(() -> {}));

        var _ = channel.writeOneOutbound(Unpooled.wrappedBuffer(new byte[1]));

        assertThat(channel.isOpen()).isFalse();
        assertThatThrownBy(channel::checkException).hasMessage("Direct buffer memory");
    }
}
