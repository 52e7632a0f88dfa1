package io.quorate.migrate;

import io.quorate.installation.ConfiguredServer;
import io.quorate.installation.ServerProcessFinder;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Runs the commands of a plan.
///
/// @param say prints the output of commands
record OperatorCommands(Consumer<String> say) {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final int LAST_LINES = 15;

    /// The exit code of a command that timed out.
    private static final int STILL_RUNNING = -1;

    /// The exit code and the output of a command.
    record Output(int exitCode, List<String> lines) {
        String lastLine() {
            return lines.isEmpty() ? "nothing" : lines.getLast();
        }
    }

    /// Blocks until the command has ended. Its background processes continue.
    void run(MigrationPlan.Planned server, String command) throws MigrationAborted, IOException, InterruptedException {
        if (command.equals(LocalPlan.END_PROCESS)) {
            end(server);
            return;
        }
        Output output = ask(command, TIMEOUT);
        List<String> lines = output.lines();
        lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()).forEach(line -> say.accept("  | " + line));
        if (output.exitCode() == STILL_RUNNING) {
            throw new MigrationAborted(
                    "'" + command + "' has not ended after " + TIMEOUT.toSeconds() + " s, and still runs.");
        }
        if (output.exitCode() != 0) {
            throw new MigrationAborted("'" + command + "' ended with " + output.exitCode() + ".");
        }
    }

    /// Blocks until the command has ended or the timeout is over; in that case it still runs.
    static Output ask(String command, Duration timeout) throws IOException, InterruptedException {
        // A file, as a pipe would stay open until all background processes have ended.
        Path output = Files.createTempFile("quorate-migrate", ".out");
        try {
            Process process = new ProcessBuilder("bash", "-c", command)
                    .redirectInput(new File("/dev/null"))
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            boolean ended = process.waitFor(timeout.toSeconds(), TimeUnit.SECONDS);
            return new Output(
                    ended ? process.exitValue() : STILL_RUNNING,
                    Files.readString(output, StandardCharsets.ISO_8859_1)
                            .lines()
                            .toList());
        } finally {
            Files.deleteIfExists(output);
        }
    }

    private void end(MigrationPlan.Planned server) throws MigrationAborted, IOException, InterruptedException {
        Path config = server.config();
        if (config == null) {
            throw new MigrationAborted(server.name() + " has no configuration here, so its process is not known.");
        }
        ProcessHandle process = ServerProcessFinder.process(ConfiguredServer.read(config, null, null))
                .orElseThrow(() -> new MigrationAborted(
                        "The process of " + server.name() + " was not found: does it run on this machine?"));
        say.accept("  stopping process " + process.pid());
        if (!process.destroy()) {
            throw new MigrationAborted(
                    "Process " + process.pid() + " cannot be stopped: does it belong to another user?");
        }
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (process.isAlive()) {
            if (System.nanoTime() - deadline > 0) {
                throw new MigrationAborted("Process " + process.pid() + " was sent TERM and still runs.");
            }
            Thread.sleep(100);
        }
    }
}
