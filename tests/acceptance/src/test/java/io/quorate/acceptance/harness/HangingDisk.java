package io.quorate.acceptance.harness;

import io.quorate.harness.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Blocks or delays the fsyncs of one server, with a library that is preloaded into its process.
public final class HangingDisk implements AutoCloseable {
    private static final Path SOURCE = Path.of("src/test/resources/hanging_disk.c");

    private final Path marker;
    private final Path slowMarker;

    /// Takes effect at the next start of `member`.
    public HangingDisk(Member member) {
        Path directory = member.directory().toAbsolutePath();
        marker = directory.resolve("disk-hangs");
        slowMarker = directory.resolve("disk-is-slow");
        String library = directory.resolve("hanging_disk.so").toString();
        String source = SOURCE.toAbsolutePath().toString();
        String _ = Command.of("gcc", "-Wall", "-Werror", "-shared", "-fPIC", "-o", library, source)
                .run()
                .succeeded();
        member.setEnvironment("LD_PRELOAD", library);
        member.setEnvironment("HANGING_DISK", marker.toString());
        member.setEnvironment("SLOW_DISK", slowMarker.toString());
    }

    public void hang() throws IOException {
        Files.createFile(marker);
    }

    /// Each flush takes 0.3 s longer.
    public void slowDown() throws IOException {
        Files.createFile(slowMarker);
    }

    public void resume() throws IOException {
        Files.deleteIfExists(slowMarker);
        Files.deleteIfExists(marker);
    }

    @Override
    public void close() throws IOException {
        resume();
    }
}
