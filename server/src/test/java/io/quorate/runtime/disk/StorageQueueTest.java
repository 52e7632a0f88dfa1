package io.quorate.runtime.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.harness.Eventually;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class StorageQueueTest {
    private final Mailbox<Integer> mailbox = new Mailbox<>(10, _ -> 1);
    private final StorageQueue<Integer> queue = new StorageQueue<>(mailbox);
    private final List<Integer> executed = new CopyOnWriteArrayList<>();
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final Thread storage = Thread.ofPlatform()
            .uncaughtExceptionHandler((_, failure) -> failures.add(failure))
            .unstarted(() -> queue.serve(10, executed::addAll));

    @Test
    void laterCommandsAndTheStopWaitForABypass() throws Exception {
        bypassAndStop(() -> executed.add(1));

        assertThat(executed).containsExactly(1, 2);
    }

    @Test
    void aFailedBypassEndsTheStorageThreadBeforeItsNextCommand() throws Exception {
        var failure = new IllegalStateException("the disk has failed");
        bypassAndStop(() -> {
            throw failure;
        });

        assertThat(failures).containsExactly(failure);
        assertThat(executed).isEmpty();
    }

    @Test
    void nothingOvertakesACommandThatIsBeingExecuted() {
        mailbox.add(List.of(1));
        queue.serve(10, _ -> {
            assertThat(queue.tryBypass(() -> {}, Runnable::run)).isFalse();
            mailbox.close();
        });
    }

    private void bypassAndStop(Runnable work) throws InterruptedException {
        storage.start();
        List<Runnable> calls = new ArrayList<>();
        Eventually.holds("the storage thread is idle", () -> queue.tryBypass(work, calls::add));
        assertThat(queue.tryBypass(work, calls::add)).isFalse();
        mailbox.add(List.of(2));
        mailbox.close();
        assertThat(storage.join(Duration.ofMillis(20))).isFalse();

        calls.getFirst().run();
        storage.join();
    }
}
