package io.quorate.runtime.disk;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/// Hands commands and tasks to the storage thread.
final class StorageQueue<T> {
    private final Mailbox<T> mailbox;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

    StorageQueue(Mailbox<T> mailbox) {
        this.mailbox = mailbox;
    }

    void addTask(Runnable task) {
        tasks.add(task);
        mailbox.wake();
    }

    /// If the storage thread is idle, has `executor` run `work` in its place, and returns true. Later commands wait.
    boolean tryBypass(Runnable work, Executor executor) {
        if (!mailbox.tryPause()) {
            return false;
        }
        executor.execute(() -> {
            try {
                work.run();
            } catch (RuntimeException | Error failure) {
                // Tasks run first, so the storage thread fails before it executes another command.
                addTask(() -> {
                    throw failure;
                });
            } finally {
                mailbox.resume();
            }
        });
        return true;
    }

    /// The storage thread's work. Returns when the mailbox is closed and empty.
    void serve(long batchWeight, Consumer<List<T>> executor) {
        while (true) {
            List<T> commands = mailbox.take(batchWeight);
            // Asked first, so that a task from before the close is still run.
            boolean isLast = commands.isEmpty() && mailbox.isDrained();
            for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
                task.run();
            }
            if (isLast) {
                return;
            }
            if (!commands.isEmpty()) {
                executor.accept(commands);
            }
        }
    }
}
