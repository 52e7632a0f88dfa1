package io.quorate.client;

import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.LockSupport;

/// Creates the client's threads. They do not keep an application's JVM alive.
final class Daemons {
    private static final long MEMORY_PAUSE_NANOS = 100_000_000;

    private Daemons() {}

    static Thread start(String name, Runnable task) {
        Thread thread = unstarted(name, task);
        thread.start();
        return thread;
    }

    static Thread unstarted(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    /// Passes a failure that does not end the thread to its handler.
    static void report(Throwable failure) {
        try {
            Thread thread = Thread.currentThread();
            thread.getUncaughtExceptionHandler().uncaughtException(thread, failure);
        } catch (Throwable ignored) {
            // The handler needs memory too.
        }
    }

    /// For work that has run out of memory, and must be repeated since callers wait for it.
    static void pauseForMemory() {
        LockSupport.parkNanos(MEMORY_PAUSE_NANOS);
    }

    static ThreadFactory factory(String name) {
        return task -> unstarted(name, task);
    }
}
