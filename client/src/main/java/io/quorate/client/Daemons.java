package io.quorate.client;

import java.util.concurrent.ThreadFactory;

/// Creates the client's threads. They do not keep an application's JVM alive.
final class Daemons {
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

    static ThreadFactory factory(String name) {
        return task -> unstarted(name, task);
    }
}
