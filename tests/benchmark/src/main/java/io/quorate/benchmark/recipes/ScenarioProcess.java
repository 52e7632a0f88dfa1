package io.quorate.benchmark.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.benchmark.load.LoadFailure;
import io.quorate.harness.Command;
import io.quorate.harness.ProcessReaper;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Starts a {@link ScenarioMain} and asks it for measurements. Its JVM also gets the user's `CLIENT_JVMFLAGS`.
public final class ScenarioProcess implements AutoCloseable {
    /// Without a provider, the libraries log nothing.
    private static final List<String> OPTIONS = List.of(
            "-XX:+UseParallelGC",
            "-XX:+ExitOnOutOfMemoryError",
            "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
            "-Dslf4j.internal.verbosity=WARN",
            ProcessReaper.MARKER);

    private static final int LOG_LINES = 40;

    private final Process process;
    private final Path log;
    private final BufferedReader output;
    private final BufferedWriter input;

    private ScenarioProcess(Process process, Path log) {
        this.process = process;
        this.log = log;
        output = process.inputReader(UTF_8);
        input = process.outputWriter(UTF_8);
    }

    /// Returns when all clients are connected.
    ///
    /// @param servers each as `host:port`
    /// @param scenario see {@link ScenarioMain}
    /// @param log the file for standard error
    public static ScenarioProcess start(Library library, List<String> servers, List<String> scenario, Path log)
            throws IOException {
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(OPTIONS);
        // A registry's heap holds the views of all consumers, and a lock's the buffers of a thousand sessions.
        String heap = switch (scenario.getFirst()) {
            case "crowd" -> "256m";
            case "lock" -> "1g";
            default -> "2g";
        };
        command.addAll(List.of("-Xms" + heap, "-Xmx" + heap));
        Stream.of(System.getenv().getOrDefault("CLIENT_JVMFLAGS", "").split("\\s+", -1))
                .filter(flag -> !flag.isEmpty())
                .forEach(command::add);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), ScenarioMain.class.getName()));
        command.addAll(List.of(library.name(), String.join(",", servers)));
        command.addAll(scenario);
        var started = new ScenarioProcess(Command.of(command).startWithPipes(log), log);
        String _ = started.reply();
        return started;
    }

    /// Measures in all processes at once.
    public static Measurement measure(List<ScenarioProcess> processes, Duration duration) throws IOException {
        for (ScenarioProcess process : processes) {
            process.begin(duration);
        }
        Measurement sum = processes.getFirst().result(Measurement.class);
        for (ScenarioProcess process : processes.subList(1, processes.size())) {
            sum = sum.plus(process.result(Measurement.class));
        }
        return sum;
    }

    /// Starts a measurement and does not wait.
    public void begin(Duration duration) throws IOException {
        if (process.isAlive()) {
            input.write(duration.toMillis() + "\n");
            input.flush();
        }
    }

    /// Waits for the end of the measurement.
    public <T> T result(Class<T> type) throws IOException {
        return ScenarioMain.JSON.readValue(reply(), type);
    }

    private String reply() throws IOException {
        var others = new ArrayList<String>();
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            if (line.startsWith(ScenarioMain.REPLY)) {
                return line.substring(ScenarioMain.REPLY.length());
            }
            others.add(line);
        }
        others.addAll(Files.readAllLines(log));
        throw new LoadFailure("the clients' process has exited. Its output:\n"
                + String.join("\n", others.subList(0, Math.min(others.size(), LOG_LINES))));
    }

    /// Sends SIGTERM, so that a flight recording is written, and waits for the exit. The sessions stay open.
    @Override
    public void close() {
        process.toHandle().destroy();
        process.onExit().join();
    }
}
