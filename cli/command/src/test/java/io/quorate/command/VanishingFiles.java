package io.quorate.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;

/// Lets files disappear between a listing and their use, as when a running server renames or purges them.
public final class VanishingFiles {
    private static final int RUNS = 100;

    private VanishingFiles() {}

    /// Runs `check` many times while another thread moves `files` to `aside` and back.
    public static void during(List<Path> files, Path aside, Runnable check)
            throws InterruptedException, ExecutionException {
        var done = new AtomicBoolean();
        var moving = new FutureTask<>(() -> {
            while (!done.get()) {
                moveAndReturn(files, aside);
            }
            return true;
        });
        new Thread(moving).start();
        try {
            for (int run = 0; run < RUNS; run++) {
                check.run();
            }
        } finally {
            done.set(true);
            moving.get();
        }
    }

    /// Leaves a name that is listed, but cannot be opened.
    public static void vanish(Path file) throws IOException {
        Files.delete(file);
        Files.createSymbolicLink(file, Path.of("nothing"));
    }

    private static void moveAndReturn(List<Path> files, Path aside) throws IOException {
        for (Path file : files) {
            Files.move(Files.move(file, aside), file);
        }
    }
}
