package io.quorate.acceptance.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.harness.Eventually;
import io.quorate.harness.FourLetterWord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A command that runs until the test stops it, such as a server.
public record Background(Process process, Path log) implements AutoCloseable {
    public String output() throws IOException {
        return Files.readString(log);
    }

    public void awaitOutput(String text) {
        Eventually.passes("the output " + text, () -> assertThat(output()).contains(text));
    }

    /// Blocks until a standalone server serves on the port.
    public Background awaitServing(int port) {
        Eventually.holds(
                "the server serves", () -> FourLetterWord.ask(port, "srvr").contains("Mode: standalone"));
        return this;
    }

    public int awaitExit() {
        Eventually.holds("the command exits", () -> !process.isAlive());
        return process.exitValue();
    }

    /// Sends SIGTERM, and returns the exit code.
    public int stop() {
        process.destroy();
        return awaitExit();
    }

    @Override
    public void close() {
        stop();
    }
}
