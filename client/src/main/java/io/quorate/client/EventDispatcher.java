package io.quorate.client;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;

/// Passes events to the listener, in order, on a thread of its own, so that the listener can make calls and wait
/// for them.
final class EventDispatcher {
    /// A listener that is this far behind blocks the thread that reads replies.
    private static final int MAX_QUEUED_EVENTS = 65_536;

    private sealed interface Item {
        record Event(WatchEvent event) implements Item {}

        record Mark(CountDownLatch reached) implements Item {}

        record End() implements Item {}
    }

    private final BlockingQueue<Item> queue = new LinkedBlockingQueue<>(MAX_QUEUED_EVENTS);
    private final Consumer<WatchEvent> listener;
    private final boolean inline;
    private volatile boolean ended;

    EventDispatcher(Consumer<WatchEvent> listener) {
        this(listener, false);
        Thread.ofPlatform().daemon().name("client-events").start(this::run);
    }

    private EventDispatcher(Consumer<WatchEvent> listener, boolean inline) {
        this.listener = listener;
        this.inline = inline;
    }

    /// For a listener that never blocks. It runs on the thread that reads, so events and replies keep their order.
    static EventDispatcher inline(Consumer<WatchEvent> listener) {
        return new EventDispatcher(listener, true);
    }

    void add(WatchEvent event) {
        if (inline) {
            listener.accept(event);
        } else {
            put(new Item.Event(event));
        }
    }

    /// Ends the thread after all events so far.
    void end() {
        put(new Item.End());
    }

    /// Waits until the listener has processed all events so far. The listener itself must not call this.
    void drain() throws InterruptedException {
        CountDownLatch reached = new CountDownLatch(1);
        queue.put(new Item.Mark(reached));
        // Check after adding the mark: the dispatcher thread sets this flag, then releases all marks.
        if (!ended) {
            reached.await();
        }
    }

    private void put(Item item) {
        boolean interrupted = Thread.interrupted();
        while (true) {
            try {
                queue.put(item);
                break;
            } catch (InterruptedException ignored) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        while (true) {
            try {
                switch (queue.take()) {
                    case Item.Event(WatchEvent event) -> listener.accept(event);
                    case Item.Mark(CountDownLatch reached) -> reached.countDown();
                    case Item.End() -> {
                        ended = true;
                        releaseMarks();
                        return;
                    }
                }
            } catch (InterruptedException ignored) {
                // This thread is never interrupted on purpose, and no event may be lost.
            } catch (RuntimeException e) {
                // An exception of the listener must not stop later events.
                Thread.currentThread().getThreadGroup().uncaughtException(Thread.currentThread(), e);
            }
        }
    }

    private void releaseMarks() {
        for (Item left = queue.poll(); left != null; left = queue.poll()) {
            if (left instanceof Item.Mark(CountDownLatch reached)) {
                reached.countDown();
            }
        }
    }
}
