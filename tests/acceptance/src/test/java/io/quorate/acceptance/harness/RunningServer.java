package io.quorate.acceptance.harness;

import java.time.Duration;

/// One run of a server, from its start to its exit: a process, or threads in the test's JVM.
sealed interface RunningServer permits RunningServer.Forked, EmbeddedServer {
    boolean alive();

    /// Starts an orderly shutdown and returns at once.
    void terminate();

    /// Ends the server as abruptly as possible and returns at once.
    void kill();

    /// Returns false on timeout.
    boolean awaitExit(Duration timeout) throws InterruptedException;

    int exitCode();

    record Forked(Process process) implements RunningServer {
        @Override
        public boolean alive() {
            return process.isAlive();
        }

        @Override
        public void terminate() {
            process.destroy();
        }

        @Override
        public void kill() {
            process.destroyForcibly();
        }

        @Override
        public boolean awaitExit(Duration timeout) throws InterruptedException {
            return process.waitFor(timeout);
        }

        @Override
        public int exitCode() {
            return process.exitValue();
        }
    }
}
