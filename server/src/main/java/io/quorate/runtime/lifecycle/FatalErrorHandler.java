package io.quorate.runtime.lifecycle;

import io.quorate.model.Invariant;
import io.quorate.storage.StorageFailure;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Handles a fatal error in a server thread: logs one ERROR with the cause, and ends the process. The protocol
/// tolerates a crashed server, but not one that keeps running in a broken state.
public final class FatalErrorHandler {
    private static final Logger LOG = LoggerFactory.getLogger(FatalErrorHandler.class);

    private final IntConsumer halt;
    private final AtomicBoolean failed = new AtomicBoolean();

    /// @param halt ends the process immediately with an exit code; need not return
    public FatalErrorHandler(IntConsumer halt) {
        this.halt = halt;
    }

    /// Returns an unstarted thread that stops the server if `work` throws.
    public Thread thread(String name, Runnable work) {
        return Thread.ofPlatform().name(name).unstarted(() -> runGuarded(name, FailureKind.UNEXPECTED, work));
    }

    /// Runs `work`, and stops the server if it throws.
    ///
    /// @param defaultCode determines the exit code, unless the failure is a `StorageFailure`
    public void runGuarded(String threadName, FailureKind defaultCode, Runnable work) {
        try {
            work.run();
        } catch (Throwable e) { // top of the thread: no failure may go unnoticed, especially no Error
            end(threadName, defaultCode, e);
        }
    }

    private void end(String threadName, FailureKind defaultCode, Throwable cause) {
        if (!failed.compareAndSet(false, true)) {
            // Later failures are only consequences of the first.
            return;
        }
        int code = cause instanceof StorageFailure failure ? failure.exitCode() : defaultCode.exitCode();
        try {
            logFailure(threadName, code, cause);
        } finally {
            // Halt even if logging fails, as it can when memory has run out.
            halt.accept(code);
        }
    }

    private static void logFailure(String threadName, int code, Throwable cause) {
        switch (cause) {
            // The message has all that is known, and a stack trace would hide what to do.
            case StorageFailure failure
            when failure.getCause() == null ->
                LOG.error("Storage failure, exiting with code {}: {}", code, cause.getMessage());
            case StorageFailure ignored ->
                LOG.error("Storage failure, exiting with code {}: {}", code, cause.getMessage(), cause);
            case Invariant.ViolationException ignored ->
                LOG.error("Invariant violated, exiting with code {}: {}", code, cause.getMessage(), cause);
            default -> LOG.error("Thread {} failed, exiting with code {}", threadName, code, cause);
        }
    }
}
