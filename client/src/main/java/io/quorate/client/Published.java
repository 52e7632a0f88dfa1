package io.quorate.client;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// A value with listeners. Each listener is called on a callback thread, one call at a time; a slow
/// one skips values, but gets the last. One thread at a time sets the value, and never blocks.
final class Published<T> {
    private final List<Subscriber> subscribers = new CopyOnWriteArrayList<>();
    private volatile T value;
    private volatile boolean muted;

    Published(T first) {
        value = first;
    }

    T get() {
        return value;
    }

    void set(T next) {
        if (!next.equals(value)) {
            value = next;
            subscribers.forEach(Subscriber::wake);
        }
    }

    /// The first call has the current value.
    void subscribe(Callbacks callbacks, Consumer<? super T> listener) {
        Subscriber subscriber = new Subscriber(callbacks, listener);
        subscribers.add(subscriber);
        subscriber.wake();
    }

    /// Listeners are not called any more.
    void mute() {
        muted = true;
    }

    private final class Subscriber implements Runnable {
        private final Callbacks callbacks;
        private final Consumer<? super T> listener;
        private final AtomicBoolean running = new AtomicBoolean();
        private volatile boolean due;

        Subscriber(Callbacks callbacks, Consumer<? super T> listener) {
            this.callbacks = callbacks;
            this.listener = listener;
        }

        void wake() {
            due = true;
            if (!muted && running.compareAndSet(false, true)) {
                callbacks.run(this);
            }
        }

        @Override
        public void run() {
            try {
                while (due && !muted) {
                    due = false;
                    listener.accept(value);
                }
            } finally {
                running.set(false);
                if (due) {
                    wake();
                }
            }
        }
    }
}
