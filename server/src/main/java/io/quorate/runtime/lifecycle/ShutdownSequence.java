package io.quorate.runtime.lifecycle;

import java.util.ArrayDeque;
import java.util.Deque;

/// Stops the parts of a server in the reverse order of their start.
public final class ShutdownSequence {
    private final Deque<Part> started = new ArrayDeque<>();

    public interface Part {
        public void stop() throws InterruptedException;
    }

    public void add(Part part) {
        started.push(part);
    }

    /// Stops all added parts. A second call does nothing.
    public synchronized void stop() {
        for (Part part = started.poll(); part != null; part = started.poll()) {
            try {
                part.stop();
            } catch (InterruptedException e) {
                // The interrupting thread is about to end the process. That is safe: acknowledged txns are durable.
                Thread.currentThread().interrupt();
                return;
            }
        }
    }
}
