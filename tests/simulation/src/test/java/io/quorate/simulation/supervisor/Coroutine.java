package io.quorate.simulation.supervisor;

import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/// Lets blocking code take part in a simulation. Its thread and the caller of {@link #resume} never run at the same
/// time, so a seed still decides everything.
final class Coroutine {
    private final Semaphore inside = new Semaphore(0);
    private final Semaphore outside = new Semaphore(0);
    private @Nullable Throwable failure;
    private boolean isCancelled;
    private boolean isDone;

    private static final class Cancelled extends Error {
        private static final long serialVersionUID = 1;
    }

    /// `body` begins with the first {@link #resume}.
    Coroutine(Runnable body) {
        Thread.ofVirtual().start(() -> {
            inside.acquireUninterruptibly();
            try {
                throwIfCancelled();
                body.run();
            } catch (Cancelled _) {
                // The stack is unwound.
            } catch (RuntimeException | Error e) {
                failure = e;
            }
            isDone = true;
            outside.release();
        });
    }

    /// Runs the body until it suspends or ends, and throws what it throws.
    void resume() {
        if (isDone) {
            return;
        }
        inside.release();
        outside.acquireUninterruptibly();
        if (failure instanceof RuntimeException exception) {
            throw exception;
        } else if (failure instanceof Error error) {
            throw error;
        }
    }

    /// For the body: returns at the next {@link #resume}.
    void suspend() {
        throwIfCancelled();
        outside.release();
        inside.acquireUninterruptibly();
        throwIfCancelled();
    }

    void throwIfCancelled() {
        if (isCancelled) {
            throw new Cancelled();
        }
    }

    void cancel() {
        isCancelled = true;
        resume();
    }
}
