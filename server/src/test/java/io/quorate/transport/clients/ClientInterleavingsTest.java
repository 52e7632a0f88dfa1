package io.quorate.transport.clients;

import static io.quorate.Interleavings.concurrently;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.Interleavings.Fault;
import io.quorate.Interleavings.Loop;
import io.quorate.transport.TestLimits;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jetbrains.lincheck.Lincheck;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Lincheck switches between the replica and the loops of the clients, which share a thread on a small machine.
@Tag("long")
final class ClientInterleavingsTest {
    private static final int INTERLEAVINGS = 1000;

    private static final int LARGE_BYTES = RequestThrottle.LARGE_BYTES + 1;

    /// There is memory for one large request.
    private final TransportSettings settings = TestLimits.of(new TransportSettings.Memory(1 << 20, LARGE_BYTES));

    @Test
    void repliesReachTheirLoopInOrder() {
        Lincheck.runConcurrentTest(INTERLEAVINGS, () -> {
            Loop loop = new Loop();
            List<Integer> delivered = new ArrayList<>();
            LoopQueue<Integer> queue = new LoopQueue<>(loop, loop, replies -> {
                for (Integer reply = replies.poll(); reply != null; reply = replies.poll()) {
                    delivered.add(reply);
                }
            });

            concurrently(() -> List.of(1, 2, 3).forEach(queue::add), loop::runUntilIdle);
            loop.runUntilIdle();

            assertEquals(List.of(1, 2, 3), delivered);
        });
    }

    /// Three connections on three loops each send a large request, which is answered at once.
    @Test
    void noConnectionWaitsForMemoryThatIsFree() {
        Lincheck.runConcurrentTest(INTERLEAVINGS, () -> {
            RequestThrottle throttle = new RequestThrottle(settings, new AtomicInteger());
            AtomicInteger answered = new AtomicInteger();
            Loop later = new Loop();
            Runnable connection = new Runnable() {
                @Override
                public void run() {
                    if (throttle.reserve(LARGE_BYTES)) {
                        throttle.begin(LARGE_BYTES);
                        answered.incrementAndGet();
                        throttle.end(LARGE_BYTES);
                        throttle.wake();
                    } else {
                        throttle.queue(() -> later.execute(this), LARGE_BYTES);
                    }
                }
            };

            concurrently(connection, connection, connection);
            later.runUntilIdle();

            assertEquals(3, answered.get());
        });
    }

    @Test
    void aReplyThatIsLeftInTheQueueIsFound(@TempDir Path scratch) throws Exception {
        new Fault(LoopQueue.class, "!items.isEmpty() &&", "false &&")
                .assertFoundBy(getClass(), "repliesReachTheirLoopInOrder", scratch);
    }

    @Test
    void aConnectionThatQueuesAfterTheLastWakeUpIsFound(@TempDir Path scratch) throws Exception {
        new Fault(RequestThrottle.class, "if (!isFull() && (now == 0", "if (false && (now == 0")
                .assertFoundBy(getClass(), "noConnectionWaitsForMemoryThatIsFree", scratch);
    }
}
