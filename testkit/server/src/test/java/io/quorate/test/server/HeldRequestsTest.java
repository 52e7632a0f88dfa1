package io.quorate.test.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.OpCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class HeldRequestsTest {
    private static final int DATA_BYTES = 500_000;

    /// Far more than the limit and the buffers of the sockets.
    private static final int TOO_MANY_REQUESTS = 200;

    private static final int CONNECT_REPLY_BYTES = 41;

    /// The length, the header and a stat.
    private static final int REPLY_BYTES = 88;

    @Test
    void aServerThatHoldsStopsReadingAndContinuesWithALeader() throws IOException {
        try (var commands = new Commands(List.of("--servers", "3", "--keep-connections"));
                var channel = SocketChannel.open(addressOf(commands.apply("connect-string 1")))) {
            channel.write(connectRequest());
            read(channel, CONNECT_REPLY_BYTES);
            commands.apply("freeze");
            commands.apply("partition 1");

            channel.configureBlocking(false);
            int requests = 1;
            ByteBuffer request = setData(requests);
            while (writeUnlessBlocked(channel, request, commands)) {
                request = setData(++requests);
                assertThat(requests).isLessThan(TOO_MANY_REQUESTS);
            }

            commands.apply("heal");
            channel.configureBlocking(true);
            channel.write(request);
            for (int xid = 1; xid <= requests; xid++) {
                ByteBuffer reply = read(channel, REPLY_BYTES);
                assertThat(reply.getInt(4)).as("xid").isEqualTo(xid);
                assertThat(reply.getInt(16)).as("error").isZero();
            }
        }
    }

    /// With each command, the servers' thread also reads from its sockets.
    private static boolean writeUnlessBlocked(SocketChannel channel, ByteBuffer request, Commands commands)
            throws IOException {
        for (int failures = 0; request.hasRemaining() && failures < 500; ) {
            failures = channel.write(request) > 0 ? 0 : failures + 1;
            commands.apply("leader");
        }
        return !request.hasRemaining();
    }

    private static InetSocketAddress addressOf(String connectString) {
        int port = Integer.parseInt(connectString.substring(connectString.indexOf(':') + 1));
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    /// Asks for a new session of 30 seconds. All other fields are zero.
    private static ByteBuffer connectRequest() {
        return ByteBuffer.allocate(49).putInt(0, 45).putInt(16, 30_000).putInt(28, 16);
    }

    /// Sets the data of the root, whatever its version.
    private static ByteBuffer setData(int xid) {
        ByteBuffer frame = ByteBuffer.allocate(25 + DATA_BYTES);
        frame.putInt(frame.capacity() - Integer.BYTES).putInt(xid).putInt(OpCode.SET_DATA.code());
        frame.putInt(1).put((byte) '/').putInt(DATA_BYTES).put(new byte[DATA_BYTES]);
        return frame.putInt(-1).flip();
    }

    private static ByteBuffer read(SocketChannel channel, int bytes) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(bytes);
        while (buffer.hasRemaining()) {
            assertThat(channel.read(buffer)).as("the connection is open").isPositive();
        }
        return buffer;
    }
}
