package io.quorate.lock;

import io.quorate.client.Lease;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Runs a command for as long as this process has the lock.
///
/// Times are in twelfths of the session timeout, from the end of the lease. The session can expire at 2.
///
/// | | TERM | KILL |
/// | --- | --- | --- |
/// | this process | 0 | 1 |
/// | the watchdog, if this process does not run | 0.25 | 1.25 |
final class LockedCommand {
    private static final int PARTS = 12;

    /// The length of a lease, from the last request that the ensemble has confirmed.
    private static final int LEASE_PARTS = 10;

    /// How long workers may outlive a command that was told to end.
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Lease lease;
    private final String path;
    private final PrintWriter err;
    private final long partNanos;

    /// The end of the lease as last seen while it held, which is not after the true end.
    private long endNanos = System.nanoTime();

    LockedCommand(Lease lease, Duration sessionTimeout, String path, PrintWriter err) {
        this.lease = lease;
        this.path = path;
        this.err = err;
        this.partNanos = sessionTimeout.toNanos() / PARTS;
    }

    /// Returns when the command and its workers have ended. An interrupt of this thread ends them.
    ///
    /// @param exited is called when the command itself has ended
    /// @return the exit code of the command, or {@link LockCommand#FAILED} if the lock was lost
    /// @throws IOException if the command cannot be started
    int run(List<String> command, Runnable exited) throws IOException {
        CommandMarks marks = CommandMarks.random();
        Watchdog watchdog = new Watchdog(marks);
        heartbeat(watchdog, List.of());
        if (!lease.isValid()) {
            watchdog.close();
            say(loss() + " The command was not started.");
            return LockCommand.FAILED;
        }
        CommandProcess process;
        try {
            process = new CommandProcess(
                    command,
                    Map.of("QUORATE_LOCK", path, "QUORATE_LOCK_ZXID", Long.toString(lease.fencingToken())),
                    marks);
        } catch (IOException e) {
            watchdog.close();
            throw e;
        }
        boolean held = awaitExit(process, watchdog);
        exited.run();
        held = held && awaitWorkers(process, watchdog) && !watchdog.hasFired();
        if (!held) {
            stop(process, watchdog);
        }
        // Not after an unexpected exception: then the watchdog stops the command.
        watchdog.close();
        return held ? process.exitCode() : LockCommand.FAILED;
    }

    /// @return false if the lock is lost
    private boolean awaitExit(CommandProcess process, Watchdog watchdog) {
        do {
            heartbeat(watchdog, process.known());
            try {
                if (process.awaitExit(Math.min(partNanos, leftNanos()))) {
                    return true;
                }
            } catch (InterruptedException ignored) {
                process.terminate();
            }
        } while (holds(watchdog));
        return false;
    }

    /// @return false if the lock is lost
    private boolean awaitWorkers(CommandProcess process, Watchdog watchdog) {
        long begin = System.nanoTime();
        boolean told = false;
        do {
            heartbeat(watchdog, process.known());
            try {
                if (process.awaitAll(Math.min(partNanos, leftNanos()))) {
                    return true;
                }
            } catch (InterruptedException ignored) {
                process.terminate();
                begin = System.nanoTime();
            }
            if (process.isTerminated() && System.nanoTime() - begin >= GRACE_NANOS) {
                process.kill();
            } else if (!process.isTerminated() && !told) {
                told = true;
                say("The command has ended. Keeping " + path + " until the processes that it started have ended: "
                        + String.join(", ", CommandMarks.pids(process.known()))
                        + ". To leave a daemon running, start it with setsid.");
            }
        } while (holds(watchdog));
        return false;
    }

    private boolean holds(Watchdog watchdog) {
        return lease.isValid() && !watchdog.hasFired();
    }

    /// Negative once the lease has timed out.
    private long leftNanos() {
        long now = System.nanoTime();
        Duration remaining = lease.remaining();
        if (remaining.isPositive()) {
            endNanos = now + remaining.toNanos();
        }
        return endNanos - System.nanoTime();
    }

    private void heartbeat(Watchdog watchdog, List<ProcessHandle> known) {
        watchdog.heartbeat(leftNanos() + partNanos / 4, partNanos, known);
    }

    private void stop(CommandProcess process, Watchdog watchdog) {
        // If this blocks, the watchdog stops the command.
        say(loss() + " Stopping the command.");
        // After a pause of this process, no time may be left.
        long graceNanos = Math.clamp(leftNanos() + partNanos, 0, partNanos);
        long deadline = System.nanoTime() + graceNanos;
        // Postponed, so that the command does not get a second TERM while it ends.
        watchdog.heartbeat(graceNanos + partNanos / 4, 0, process.known());
        process.terminate();
        try {
            process.awaitAll(deadline - System.nanoTime());
        } catch (InterruptedException ignored) {
            // A signal for this process shortens the wait.
        }
        process.kill();
    }

    private String loss() {
        Lease.Loss loss = lease.loss().orElse(Lease.Loss.TIMED_OUT);
        if (loss != Lease.Loss.TIMED_OUT) {
            return "Lost " + path
                    + (loss == Lease.Loss.ZNODE_DELETED ? ": its znode is gone." : ": its session has ended.");
        }
        long unconfirmedNanos = LEASE_PARTS * partNanos - leftNanos();
        return "Lost " + path + ": no server has confirmed it for " + TimeUnit.NANOSECONDS.toSeconds(unconfirmedNanos)
                + " s.";
    }

    private void say(String sentence) {
        err.println(sentence);
        err.flush();
    }
}
