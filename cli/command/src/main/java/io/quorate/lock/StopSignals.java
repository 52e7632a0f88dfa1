package io.quorate.lock;

import java.io.FileInputStream;
import java.io.IOException;
import org.jline.utils.Signals;

/// Turns signals that end a process into interrupts of a thread, which then ends the command and releases the lock.
/// Once closed, it ignores them, so that they do not prevent the release.
final class StopSignals implements AutoCloseable {
    private static final int HUP = 1;
    private static final int INT = 2;
    private static final int TERM = 15;

    private final Thread thread;
    private volatile boolean commandRuns;
    private int received;
    private boolean closed;

    StopSignals(Thread thread) {
        this.thread = thread;
        boolean terminal = hasTerminal();
        Signals.register("HUP", () -> stop(HUP));
        Signals.register("TERM", () -> stop(TERM));
        Signals.register("INT", () -> {
            // Ctrl-C in a terminal reaches the command as well, which decides what to do.
            if (!terminal || !commandRuns) {
                stop(INT);
            }
        });
    }

    /// While it runs, Ctrl-C is left to the command.
    void commandRuns(boolean runs) {
        commandRuns = runs;
    }

    /// As shells report a process that was ended by a signal.
    synchronized int exitCode() {
        return 128 + received;
    }

    private synchronized void stop(int signal) {
        if (!closed) {
            received = signal;
            thread.interrupt();
        }
    }

    /// Only for the thread that is interrupted.
    @Override
    public synchronized void close() {
        closed = true;
        Thread.interrupted();
    }

    private static boolean hasTerminal() {
        try {
            new FileInputStream("/dev/tty").close();
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
