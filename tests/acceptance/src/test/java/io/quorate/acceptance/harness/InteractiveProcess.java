package io.quorate.acceptance.harness;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.harness.Command;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/// A child process that the test talks to line by line, over standard input and output.
public final class InteractiveProcess implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Path stderr;
    private final Process process;
    private final BufferedWriter input;
    /// An empty element marks the end of the output.
    private final BlockingQueue<Optional<String>> lines = new LinkedBlockingQueue<>();

    private InteractiveProcess(Command command, Path stderr) throws IOException {
        this.stderr = stderr;
        process = command.startWithPipes(stderr);
        input = new BufferedWriter(new OutputStreamWriter(process.getOutputStream(), UTF_8));
        Thread.ofVirtual().name("listener").start(this::readOutput);
    }

    /// @param directory the working directory, which also keeps the standard error
    public static InteractiveProcess with(Command command, Path directory) {
        try {
            return new InteractiveProcess(command.in(directory), Files.createTempFile(directory, "program-", ".err"));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start " + command, e);
        }
    }

    private void readOutput() {
        try (var reader = new BufferedReader(new InputStreamReader(process.getInputStream(), UTF_8))) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                lines.add(Optional.of(line));
            }
        } catch (IOException e) {
            lines.add(Optional.of("(cannot read the output: " + e + ")"));
        }
        lines.add(Optional.empty());
    }

    /// Blocks until the next line. Returns empty if the program has exited with code 0.
    public Optional<String> next() {
        return next(TIMEOUT);
    }

    public Optional<String> next(Duration timeout) {
        try {
            Optional<String> line = lines.poll(timeout.toSeconds(), TimeUnit.SECONDS);
            if (line == null) {
                throw new AssertionError("no output for " + timeout.toSeconds() + " s" + stderr());
            }
            if (line.isEmpty() && (!process.waitFor(10, TimeUnit.SECONDS) || process.exitValue() != 0)) {
                throw new AssertionError("the program did not exit with code 0" + stderr());
            }
            return line;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while waiting for output", e);
        }
    }

    private String stderr() {
        try {
            return "\nstderr: " + Files.readString(stderr);
        } catch (IOException e) {
            return "\n(" + stderr + " cannot be read)";
        }
    }

    public void send(String line) {
        try {
            input.write(line + "\n");
            input.flush();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write to the program" + stderr(), e);
        }
    }

    public long pid() {
        return process.pid();
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }
}
