package io.quorate.lock;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// A process that stops all processes of a command when this JVM dies, or misses a heartbeat because it is stopped
/// or hangs. It starts before the command: the JVM can be killed at any moment.
final class Watchdog implements AutoCloseable {
    /// For `read -t`, which does not wait at all with 0.
    private static final long MIN_DELAY_MILLIS = 10;

    private final CommandMarks marks;
    private Process process;
    private boolean fired;

    Watchdog(CommandMarks marks) throws IOException {
        this.marks = marks;
        this.process = marks.startWatchdog();
    }

    /// Replaces the previous deadline, and a watchdog that was killed.
    ///
    /// @param delayNanos until the watchdog sends TERM, unless there is another heartbeat
    /// @param graceNanos from TERM to KILL
    /// @param known processes of the command, which may have lost their marks
    void heartbeat(long delayNanos, long graceNanos, List<ProcessHandle> known) {
        try {
            if (!process.isAlive() && !hasFired()) {
                process = marks.startWatchdog();
            }
            send(Math.max(MIN_DELAY_MILLIS, TimeUnit.NANOSECONDS.toMillis(delayNanos)) + " "
                    + TimeUnit.NANOSECONDS.toMillis(graceNanos) + " " + String.join(" ", CommandMarks.pids(known)));
        } catch (IOException ignored) {
            // The next heartbeat starts another one.
        }
    }

    /// Whether it has begun to stop the command.
    boolean hasFired() {
        try {
            fired |= process.getInputStream().available() > 0;
        } catch (IOException ignored) {
            // The watchdog has exited without output.
        }
        return fired;
    }

    private void send(String line) throws IOException {
        process.getOutputStream().write((line + "\n").getBytes(US_ASCII));
        process.getOutputStream().flush();
    }

    /// Ends the watchdog and leaves the processes alone.
    @Override
    public void close() {
        try {
            send("");
        } catch (IOException ignored) {
            // It has ended already.
        }
    }
}
