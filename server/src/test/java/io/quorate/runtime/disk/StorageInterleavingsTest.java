package io.quorate.runtime.disk;

import static io.quorate.Interleavings.concurrently;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.Interleavings.Fault;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jetbrains.lincheck.Lincheck;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Lincheck switches between the storage thread and the replica's loop, which stops it.
@Tag("long")
final class StorageInterleavingsTest {
    private static final int INTERLEAVINGS = 1000;

    @Test
    void allThatWasQueuedBeforeTheCloseIsDone() {
        Lincheck.runConcurrentTest(INTERLEAVINGS, () -> {
            Mailbox<Integer> mailbox = new Mailbox<>(1, _ -> 1);
            StorageQueue<Integer> queue = new StorageQueue<>(mailbox);
            // Not a list, as Lincheck does not switch threads at the calls of a collection.
            AtomicInteger last = new AtomicInteger();
            Consumer<Integer> log = txn -> last.compareAndSet(txn - 1, txn);
            AtomicInteger tasks = new AtomicInteger();

            concurrently(() -> queue.serve(1, txns -> txns.forEach(log)), () -> {
                queue.addTask(tasks::incrementAndGet);
                mailbox.add(List.of(1, 2));
                mailbox.close();
            });

            assertEquals(2, last.get());
            assertEquals(1, tasks.get());
        });
    }

    @Test
    void aBypassKeepsTheOrder() {
        Lincheck.runConcurrentTest(INTERLEAVINGS, () -> {
            Mailbox<Integer> mailbox = new Mailbox<>(1, _ -> 1);
            StorageQueue<Integer> queue = new StorageQueue<>(mailbox);
            AtomicInteger last = new AtomicInteger();
            Consumer<Integer> log = txn -> last.compareAndSet(txn - 1, txn);

            concurrently(() -> queue.serve(1, txns -> txns.forEach(log)), () -> {
                mailbox.add(List.of(1));
                boolean isBypassed = queue.tryBypass(() -> log.accept(2), call -> {
                    mailbox.add(List.of(3));
                    call.run();
                });
                if (!isBypassed) {
                    mailbox.add(List.of(2, 3));
                }
                mailbox.close();
            });

            assertEquals(3, last.get());
        });
    }

    @Test
    void aWakeUpThatEndsTheThreadIsFound(@TempDir Path scratch) throws Exception {
        new Fault(StorageQueue.class, "commands.isEmpty() && mailbox.isDrained();", "commands.isEmpty();")
                .assertFoundBy(getClass(), "allThatWasQueuedBeforeTheCloseIsDone", scratch);
    }
}
