package io.quorate.lock;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/// A command and the processes that it starts. They end with this JVM, even if the JVM is killed: nobody else may get
/// the lock while they run.
final class CommandProcess {
    private final Process process;
    private final Watchdog watchdog;
    private List<ProcessHandle> told = List.of();

    private CommandProcess(Process process, Watchdog watchdog) {
        this.process = process;
        this.watchdog = watchdog;
    }

    /// With the input and output of this process.
    static CommandProcess start(List<String> command, Map<String, String> variables) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        builder.environment().putAll(variables);
        Watchdog watchdog = Watchdog.start(builder.environment());
        try {
            Process process = builder.start();
            watchdog.watch(process);
            return new CommandProcess(process, watchdog);
        } catch (IOException e) {
            watchdog.dismiss();
            throw e;
        }
    }

    /// @return whether the command has ended
    boolean await(long nanos) throws InterruptedException {
        if (!process.waitFor(nanos, TimeUnit.NANOSECONDS)) {
            return false;
        }
        watchdog.dismiss();
        return true;
    }

    /// 128 and the number of the signal if one has ended the command.
    int exitCode() {
        return process.exitValue();
    }

    /// Sends TERM to the command and its descendants.
    void terminate() {
        told = Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .toList();
        told.forEach(ProcessHandle::destroy);
    }

    /// Waits until all that were told to end have ended, and kills those that have not after `nanos`.
    void awaitTerminated(long nanos) {
        try {
            CompletableFuture.allOf(told.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new))
                    .get(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException | TimeoutException ignored) {
            // Also what they have started since.
            Stream.concat(told.stream(), told.stream().flatMap(ProcessHandle::descendants))
                    .toList()
                    .forEach(ProcessHandle::destroyForcibly);
        } catch (ExecutionException e) {
            throw new IllegalStateException("waiting for a process never fails", e);
        }
    }
}
