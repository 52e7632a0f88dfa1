package io.quorate.benchmark.floor;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.harness.Eventually;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class ReplicatedLogTest {
    /// Stores appended bytes as text. An append blocks until `open` is released.
    private record Memory(AtomicReference<String> text, CountDownLatch open) implements Log {
        Memory(CountDownLatch open) {
            this(new AtomicReference<>(""), open);
        }

        @Override
        public void append(ByteBuffer bytes) throws IOException {
            try {
                open.await();
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
            String more = StandardCharsets.US_ASCII.decode(bytes).toString();
            String _ = text.accumulateAndGet(more, String::concat);
        }

        @Override
        public void close() {}
    }

    @Test
    void anAppendWaitsForTwoOfThreeDisks() throws Exception {
        var own = new Memory(new CountDownLatch(0));
        var quick = new Memory(new CountDownLatch(0));
        var slow = new Memory(new CountDownLatch(1));
        var anywhere = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (var threads = Executors.newCachedThreadPool();
                ServerSocketChannel listening = ServerSocketChannel.open().bind(anywhere)) {
            var leader = (InetSocketAddress) listening.getLocalAddress();
            Future<?> quickFollower = threads.submit(() -> follow(leader, quick));
            Future<?> slowFollower = threads.submit(() -> follow(leader, slow));
            try (ReplicatedLog log = ReplicatedLog.lead(listening, 2, own)) {
                log.append(ByteBuffer.wrap("one".getBytes(StandardCharsets.US_ASCII)));
                log.append(ByteBuffer.wrap("two".getBytes(StandardCharsets.US_ASCII)));
                assertThat(own.text()).hasValue("onetwo");
                assertThat(quick.text()).hasValue("onetwo");
                assertThat(slow.text()).hasValue("");
                slow.open().countDown();
                Eventually.passes(
                        "the slow disk catches up",
                        () -> assertThat(slow.text()).hasValue("onetwo"));
            }
            quickFollower.get();
            slowFollower.get();
        }
    }

    private static Void follow(InetSocketAddress leader, Log log) throws IOException, InterruptedException {
        ReplicatedLog.follow(leader, log);
        return null;
    }
}
