package io.quorate.acceptance.baddays;

import io.quorate.acceptance.harness.Libc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Suspends processes. Pauses may overlap: a process runs again when the last one has ended.
final class Pauses implements AutoCloseable {
    private static final Duration THROTTLED = Duration.ofMillis(80);
    private static final Duration RUNNING = Duration.ofMillis(20);

    /// A process is listed once for each of its pauses.
    private final List<ProcessHandle> suspended = new ArrayList<>();

    private final List<Thread> throttles = new ArrayList<>();

    /// Returns when the pause is over.
    void pause(ProcessHandle process, Duration length) throws InterruptedException {
        suspend(process);
        try {
            Thread.sleep(length);
        } finally {
            resume(process);
        }
    }

    /// Lets the process run for a fifth of the time, in the periods of a container's CPU limit.
    void throttle(ProcessHandle process) {
        throttles.add(Thread.ofPlatform().daemon().start(() -> {
            try {
                while (process.isAlive()) {
                    pause(process, THROTTLED);
                    Thread.sleep(RUNNING);
                }
            } catch (InterruptedException _) {
                // Closed.
            }
        }));
    }

    private synchronized void suspend(ProcessHandle process) {
        suspended.add(process);
        Libc.setSuspended(process, true);
    }

    private synchronized void resume(ProcessHandle process) {
        suspended.remove(process);
        Libc.setSuspended(process, suspended.contains(process));
    }

    @Override
    public void close() {
        throttles.forEach(Thread::interrupt);
    }
}
