package io.quorate.benchmark.floor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class PendingRepliesTest {
    @Test
    void sendsOnlyTheRepliesWhoseWritesAreCommitted() throws IOException {
        var anywhere = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (ServerSocketChannel listening = ServerSocketChannel.open().bind(anywhere);
                SocketChannel client = SocketChannel.open(listening.getLocalAddress())) {
            try (SocketChannel accepted = listening.accept()) {
                var replies = new PendingReplies();
                for (int write = 1; write <= 4; write++) {
                    replies.out().put((byte) write);
                    replies.assign(accepted, 10L * write);
                    replies.release(10L * write - 15);
                }
                replies.release(39);
            }
            assertThat(client.socket().getInputStream().readAllBytes()).containsExactly(1, 2, 3);
        }
    }
}
