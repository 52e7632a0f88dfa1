package io.quorate.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Kills the processes that this JVM has started, directly or through scripts, when the JVM exits or is killed.
///
/// Each process has a unique marker among its arguments. A shell, the sweeper, waits until its input is closed, which
/// happens however the JVM ends. Then it kills the processes with the marker.
public final class ProcessReaper {
    /// Add this to the arguments of every process. A JVM reads it as a system property.
    public static final String MARKER = "-Dharness.run=" + UUID.randomUUID();

    /// Scans several times, since a script may be about to start a process.
    private static final String SWEEP = """
            cat >/dev/null
            for round in 1 2 3; do
              ps -e -ww -o pid= -o args= | while read -r pid args; do
                case $args in *"$MARK"*) kill -9 "$pid" 2>/dev/null ;; esac
              done
              [ "$round" = 3 ] || sleep 0.2
            done
            """;

    private static @Nullable Process sweeper;

    /// Once set, tests that are still running cannot start processes.
    private static volatile boolean shuttingDown;

    private ProcessReaper() {}

    /// Call this before starting a process.
    public static synchronized void ensureStarted() {
        if (shuttingDown) {
            throw new IllegalStateException("this JVM is shutting down");
        }
        if (sweeper != null) {
            return;
        }
        var builder = new ProcessBuilder("bash", "-c", SWEEP)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        // Not an argument: the sweeper must not find itself.
        builder.environment().put("MARK", MARKER);
        try {
            Process started = builder.start();
            sweeper = started;
            Runtime.getRuntime().addShutdownHook(new Thread(() -> sweep(started), "sweep"));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start bash, which kills leftover processes", e);
        }
    }

    private static void sweep(Process sweeper) {
        shuttingDown = true;
        // On a busy machine a script may start its server only after the sweeper's last scan.
        ProcessHandle.current()
                .descendants()
                .filter(process -> process.pid() != sweeper.pid())
                .forEach(ProcessHandle::destroyForcibly);
        try {
            sweeper.getOutputStream().close();
            if (!sweeper.waitFor(10, TimeUnit.SECONDS)) {
                System.err.println("Timed out while killing leftover processes.");
            }
        } catch (IOException e) {
            System.err.println("Cannot kill leftover processes: " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
