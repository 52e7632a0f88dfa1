package io.quorate.harness;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Blocks or delays the fsyncs of one server. Start the server with {@link #preloadEnvironment} or through
/// {@link #launching}. Needs Linux and gcc.
public class FlushFaults implements AutoCloseable {
    private static final String SOURCE = "flush_faults.c";

    private final Path directory;
    private final Path marker;
    private final Path slowMarker;

    /// @param directory an existing directory that belongs to the server
    public FlushFaults(Path directory) {
        this.directory = directory.toAbsolutePath();
        marker = this.directory.resolve("disk-hangs");
        slowMarker = this.directory.resolve("disk-is-slow");
    }

    /// The variables that preload a library, for a server that flushes through the C library.
    public final Map<String, String> preloadEnvironment() {
        var environment = new HashMap<>(markers());
        environment.put("LD_PRELOAD", compile("flush_faults.so", "-shared", "-fPIC"));
        return environment;
    }

    /// A copy of the command whose system calls are intercepted. This works for any program, also one in Go.
    public final Command launching(Command server) {
        Command launched = server.through(List.of(compile("flush_faults", "-DLAUNCHER")));
        for (Map.Entry<String, String> variable : markers().entrySet()) {
            launched = launched.with(variable.getKey(), variable.getValue());
        }
        return launched;
    }

    private Map<String, String> markers() {
        return Map.of("HANGING_DISK", marker.toString(), "SLOW_DISK", slowMarker.toString());
    }

    /// Returns the path of the output.
    private String compile(String name, String... options) {
        try (InputStream source = Objects.requireNonNull(FlushFaults.class.getResourceAsStream(SOURCE), SOURCE)) {
            Files.copy(source, directory.resolve(SOURCE), StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + SOURCE + " to " + directory, e);
        }
        var command = new ArrayList<>(List.of("gcc", "-Wall", "-Werror", "-o", name, SOURCE));
        command.addAll(List.of(options));
        String _ = Command.of(command).in(directory).run().succeeded();
        return directory.resolve(name).toString();
    }

    public final void hang() throws IOException {
        Files.createFile(marker);
    }

    /// Each flush takes `millis` longer.
    public final void slowDown(int millis) throws IOException {
        Files.write(slowMarker, new byte[millis]);
    }

    public final void resume() throws IOException {
        Files.deleteIfExists(slowMarker);
        Files.deleteIfExists(marker);
    }

    @Override
    public final void close() throws IOException {
        resume();
    }
}
