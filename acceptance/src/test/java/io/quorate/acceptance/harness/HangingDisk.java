package io.quorate.acceptance.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Makes the flushes of one server wait, through a library that is preloaded into its process.
public final class HangingDisk implements AutoCloseable {
    private static final Path SOURCE = Path.of("src/test/resources/hanging_disk.c");

    private final Path marker;

    /// Takes effect at the next start of `member`.
    public HangingDisk(Member member) {
        Path directory = member.directory().toAbsolutePath();
        marker = directory.resolve("disk-hangs");
        String library = directory.resolve("hanging_disk.so").toString();
        String source = SOURCE.toAbsolutePath().toString();
        String _ = Command.of("gcc", "-Wall", "-Werror", "-shared", "-fPIC", "-o", library, source)
                .run()
                .succeeded();
        member.give("LD_PRELOAD", library);
        member.give("HANGING_DISK", marker.toString());
    }

    public void hang() throws IOException {
        Files.createFile(marker);
    }

    public void resume() throws IOException {
        Files.deleteIfExists(marker);
    }

    @Override
    public void close() throws IOException {
        resume();
    }
}
