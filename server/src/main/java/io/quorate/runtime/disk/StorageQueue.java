package io.quorate.runtime.disk;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/// Hands commands and tasks from one caller to the storage thread. While it is idle, that thread touches no file, and
/// the caller sees all that it has done. So the caller may then use the log without a lock.
final class StorageQueue<T> {
    private final Mailbox<T> mailbox;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

    /// The number of commands and tasks that are queued or running. Both the caller and the storage thread update it.
    private final AtomicInteger pending = new AtomicInteger();

    StorageQueue(Mailbox<T> mailbox) {
        this.mailbox = mailbox;
    }

    void add(List<T> commands) {
        pending.addAndGet(commands.size());
        mailbox.add(commands);
    }

    void addTask(Runnable task) {
        pending.incrementAndGet();
        tasks.add(task);
        mailbox.wake();
    }

    boolean isIdle() {
        return pending.get() == 0;
    }

    /// The storage thread's work. Returns when the mailbox is closed and empty.
    void serve(long batchWeight, Consumer<List<T>> executor) {
        while (true) {
            List<T> commands = mailbox.take(batchWeight);
            // Asked first, so that a task from before the close is still run.
            boolean isLast = commands.isEmpty() && mailbox.isDrained();
            for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
                task.run();
                pending.decrementAndGet();
            }
            if (isLast) {
                return;
            }
            if (!commands.isEmpty()) {
                executor.accept(commands);
                pending.addAndGet(-commands.size());
            }
        }
    }
}
