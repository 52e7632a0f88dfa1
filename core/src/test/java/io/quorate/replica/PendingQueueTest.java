package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class PendingQueueTest {
    private static final int MANY = 16 * 1024;

    @Test
    void elementsKeepTheirOrder() {
        PendingQueue<Integer> pending = new PendingQueue<>();
        pending.addAll(List.of(2, 3));
        pending.addFirst(1);

        assertThat(pending).containsExactly(1, 2, 3).hasSize(3);
        assertThat(pending.peekLast()).isEqualTo(3);
        assertThat(pending.remove()).isEqualTo(1);
        assertThat(pending.remove(3)).isTrue();
        assertThat(pending.peekLast()).isEqualTo(2);
        assertThat(pending.remove(3)).isFalse();
        assertThat(pending.remove(2)).isTrue();
        assertThat(pending).isEmpty();
        assertThat(pending.poll()).isNull();
        assertThat(pending.peekLast()).isNull();
    }

    @Test
    void capacityIsReleasedAfterABurst() {
        long before = liveBytes();
        List<PendingQueue<Integer>> connections =
                Stream.generate(PendingQueueTest::afterABurst).limit(1000).toList();

        assertThat(liveBytes() - before).isLessThan(16 << 20);
        assertThat(connections).allMatch(PendingQueue::isEmpty);
    }

    /// A queue that kept its capacity would take 64 KB.
    private static PendingQueue<Integer> afterABurst() {
        PendingQueue<Integer> pending = new PendingQueue<>();
        IntStream.range(0, MANY).forEach(i -> pending.add(i % 100));
        IntStream.range(0, MANY).forEach(_ -> pending.remove());
        return pending;
    }

    private static long liveBytes() {
        ManagementFactory.getMemoryMXBean().gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
