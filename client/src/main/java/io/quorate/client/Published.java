package io.quorate.client;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// A value with listeners. Each listener is called on a callback thread, one call at a time; a slow
/// one skips values, but gets the last. One thread at a time sets the value, and never blocks.
final class Published<T> {
    /// @param <T> the value
    interface Delivery<T> {
        /// @param last null in the first call
        void deliver(@Nullable T last, T now);
    }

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
    void subscribe(Callbacks callbacks, Object listener, Delivery<T> delivery) {
        Subscriber subscriber = new Subscriber(callbacks, listener, delivery);
        subscribers.add(subscriber);
        subscriber.wake();
    }

    boolean unsubscribe(Object listener) {
        subscribers.stream().filter(one -> one.listener.equals(listener)).forEach(one -> one.removed = true);
        return subscribers.removeIf(one -> one.listener.equals(listener));
    }

    /// Listeners are not called any more.
    void mute() {
        muted = true;
    }

    private final class Subscriber implements Runnable {
        private final Callbacks callbacks;
        private final Object listener;
        private final Delivery<T> delivery;
        private final AtomicBoolean running = new AtomicBoolean();
        private volatile boolean due;
        private volatile boolean removed;
        private @Nullable T last;

        Subscriber(Callbacks callbacks, Object listener, Delivery<T> delivery) {
            this.delivery = delivery;
            this.callbacks = callbacks;
            this.listener = listener;
        }

        void wake() {
            due = true;
            if (!muted && !removed && running.compareAndSet(false, true)) {
                callbacks.run(this);
            }
        }

        @Override
        public void run() {
            try {
                while (due && !muted && !removed) {
                    due = false;
                    T before = last;
                    last = value;
                    delivery.deliver(before, last);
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
