package io.quorate.client;

import io.quorate.protocol.client.ServerMessage;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;

/// Passes events to the listener, in order, on a thread of its own, so that the listener can make calls and wait
/// for them. The thread ends after the event of a final state.
final class EventDispatcher implements Session.Listener {
    /// A listener that is this far behind blocks the thread that reads replies.
    private static final int MAX_QUEUED_EVENTS = 65_536;

    private final BlockingQueue<Runnable> queue = new LinkedBlockingQueue<>(MAX_QUEUED_EVENTS);
    private final Chroot chroot;
    private final Consumer<WatchEvent> listener;
    private volatile boolean ended;

    EventDispatcher(Chroot chroot, Consumer<WatchEvent> listener) {
        this.chroot = chroot;
        this.listener = listener;
        Daemons.start("client-events", this::run);
    }

    @Override
    public void onStateChanged(ConnectionState state) {
        add(WatchEvent.of(state));
        if (state.isFinal()) {
            put(() -> ended = true);
        }
    }

    @Override
    public void onNotification(ServerMessage.Notification event) {
        WatchEvent.Type type = switch (event.type()) {
            case CREATED -> WatchEvent.Type.NODE_CREATED;
            case DELETED -> WatchEvent.Type.NODE_DELETED;
            case DATA_CHANGED -> WatchEvent.Type.NODE_DATA_CHANGED;
            case CHILDREN_CHANGED -> WatchEvent.Type.NODE_CHILDREN_CHANGED;
        };
        String path = chroot.inward(event.path());
        add(new WatchEvent(
                WatchEvent.State.SYNC_CONNECTED, type, path, event.zxid().value()));
    }

    void add(WatchEvent event) {
        put(() -> {
            if (!ended) {
                listener.accept(event);
            }
        });
    }

    /// Waits until the listener has processed all events so far. The listener itself must not call this.
    void drain() throws InterruptedException {
        CountDownLatch reached = new CountDownLatch(1);
        queue.put(reached::countDown);
        // Check after adding the task: the dispatcher thread sets this flag, then empties the queue.
        if (!ended) {
            reached.await();
        }
    }

    private void put(Runnable task) {
        boolean interrupted = Thread.interrupted();
        while (true) {
            try {
                queue.put(task);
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
        while (!ended || !queue.isEmpty()) {
            try {
                queue.take().run();
            } catch (InterruptedException ignored) {
                // This thread is never interrupted on purpose, and no event may be lost.
            } catch (RuntimeException | Error e) {
                // An exception of the listener must not stop later events.
                Daemons.report(e);
            }
        }
    }
}
