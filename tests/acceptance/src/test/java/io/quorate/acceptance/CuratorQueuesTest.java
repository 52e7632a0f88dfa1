package io.quorate.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.harness.Eventually;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.queue.DistributedDelayQueue;
import org.apache.curator.framework.recipes.queue.DistributedIdQueue;
import org.apache.curator.framework.recipes.queue.DistributedPriorityQueue;
import org.apache.curator.framework.recipes.queue.DistributedQueue;
import org.apache.curator.framework.recipes.queue.QueueBuilder;
import org.apache.curator.framework.recipes.queue.QueueConsumer;
import org.apache.curator.framework.recipes.queue.QueueSerializer;
import org.apache.curator.framework.recipes.queue.SimpleDistributedQueue;
import org.apache.curator.framework.state.ConnectionState;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Curator's queues.
final class CuratorQueuesTest extends CuratorRecipes {
    private static final class Words implements QueueSerializer<String> {
        @Override
        public byte[] serialize(String item) {
            return item.getBytes(UTF_8);
        }

        @Override
        public String deserialize(byte[] bytes) {
            return new String(bytes, UTF_8);
        }
    }

    private static final class Collector implements QueueConsumer<String> {
        private final List<String> items = new CopyOnWriteArrayList<>();

        @Override
        public void consumeMessage(String message) {
            items.add(message);
        }

        @Override
        public void stateChanged(CuratorFramework client, ConnectionState newState) {
            // The connection is not what is tested.
        }
    }

    private QueueBuilder<String> queue(int participant, @Nullable QueueConsumer<String> consumer, String path) {
        return QueueBuilder.builder(client(participant), consumer, new Words(), root + path);
    }

    @Test
    void queueHandsOutItemsInTheirOrder() throws Exception {
        var collector = new Collector();
        List<String> items = IntStream.range(0, 20).mapToObj(i -> "item " + i).toList();
        try (DistributedQueue<String> producer = queue(0, null, "/queue").buildQueue();
                DistributedQueue<String> consumer =
                        queue(1, collector, "/queue").buildQueue()) {
            producer.start();
            for (String item : items) {
                producer.put(item);
            }
            consumer.start();
            Eventually.holds("all items are consumed", () -> collector.items.size() >= items.size());
        }
        assertThat(collector.items).isEqualTo(items);
    }

    @Test
    void urgentItemsComeFirst() throws Exception {
        var collector = new Collector();
        try (DistributedPriorityQueue<String> producer =
                        queue(0, null, "/urgent").buildPriorityQueue(0);
                DistributedPriorityQueue<String> consumer = queue(1, collector, "/urgent")
                        .lockPath(root + "/urgent-lock")
                        .buildPriorityQueue(0)) {
            producer.start();
            producer.put("late", 30);
            producer.put("soon", 20);
            producer.put("now", 10);
            Eventually.holds(
                    "all items are queued",
                    () -> participants
                                    .synced(1)
                                    .getChildren()
                                    .forPath(root + "/urgent")
                                    .size()
                            == 3);
            consumer.start();
            Eventually.holds("all items are consumed", () -> collector.items.size() == 3);
        }
        assertThat(collector.items).containsExactly("now", "soon", "late");
    }

    @Test
    void delayedItemsWaitForTheirTime() throws Exception {
        var collector = new Collector();
        long now = System.currentTimeMillis();
        try (DistributedDelayQueue<String> producer = queue(0, null, "/delayed").buildDelayQueue();
                DistributedDelayQueue<String> consumer =
                        queue(1, collector, "/delayed").buildDelayQueue()) {
            producer.start();
            producer.put("later", now + 1_000);
            producer.put("now", now);
            Eventually.holds(
                    "all items are queued",
                    () -> participants
                                    .synced(1)
                                    .getChildren()
                                    .forPath(root + "/delayed")
                                    .size()
                            == 2);
            consumer.start();
            Eventually.holds("all items are consumed", () -> collector.items.size() == 2);
            assertThat(System.currentTimeMillis()).isGreaterThanOrEqualTo(now + 1_000);
        }
        assertThat(collector.items).containsExactly("now", "later");
    }

    @Test
    void itemsWithAnIdCanBeTakenBack() throws Exception {
        var collector = new Collector();
        try (DistributedIdQueue<String> producer = queue(0, null, "/ids").buildIdQueue();
                DistributedIdQueue<String> consumer =
                        queue(1, collector, "/ids").buildIdQueue()) {
            producer.start();
            producer.put("kept", "a");
            producer.put("taken back", "b");
            assertThat(producer.remove("b")).isEqualTo(1);
            consumer.start();
            Eventually.holds("an item is consumed", () -> !collector.items.isEmpty());
        }
        assertThat(collector.items).containsExactly("kept");
    }

    @Test
    void theSimpleQueueIsABlockingOne() throws Exception {
        var in = new SimpleDistributedQueue(client(0), root + "/simple");
        var out = new SimpleDistributedQueue(client(1), root + "/simple");
        Participants.runConcurrently(participant -> {
            if (participant == 0) {
                assertThat(in.offer("a".getBytes(UTF_8))).isTrue();
                assertThat(in.offer("b".getBytes(UTF_8))).isTrue();
            } else if (participant == 1) {
                assertThat(out.take()).asString(UTF_8).isEqualTo("a");
                assertThat(out.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS))
                        .asString(UTF_8)
                        .isEqualTo("b");
            }
        });
        assertThat(out.poll()).isNull();
    }
}
