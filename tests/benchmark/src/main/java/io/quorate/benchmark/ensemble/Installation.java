package io.quorate.benchmark.ensemble;

import io.quorate.harness.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/// Copies the build of a checkout into the layout of a distribution, so that a rebuild of the checkout cannot change
/// the jars of the servers under test.
public final class Installation {
    private Installation() {}

    /// @param from a checkout, or an unpacked distribution, which is used unchanged
    /// @param libraries the jars of the checkout's last build
    /// @param to the directory to create
    /// @return the home of the installation
    public static Path of(Path from, Path libraries, Path to) throws IOException {
        if (Files.exists(from.resolve("bin/quorate"))) {
            return from.toAbsolutePath();
        }
        copy(from.resolve("dist/src/main/bin"), to.resolve("bin"));
        if (!Files.exists(to.resolve("bin/quorate"))) {
            // In older checkouts, the top-level script is also the shipped one.
            Files.copy(from.resolve("quorate"), to.resolve("bin/quorate"), StandardCopyOption.COPY_ATTRIBUTES);
        }
        copy(from.resolve("dist/src/main/conf"), to.resolve("conf"));
        copy(libraries, to.resolve("lib"));
        if (Files.exists(to.resolve("lib/quorate.aot"))) {
            // A server rejects a cache that was made in another directory.
            rehearse(to.toAbsolutePath());
        }
        return to;
    }

    /// Writes the AOT caches of an installation.
    private static void rehearse(Path home) {
        String _ = Command.of(home.resolve("bin/quorate").toString(), "rehearse")
                .in(home)
                .run()
                .succeeded();
    }

    /// Returns an installation that has AOT caches, or has none: `home` itself, or a copy of it in `to`.
    public static Path withCaches(boolean cached, Path home, Path to) throws IOException {
        if (cached && Files.exists(home.resolve("lib/quorate.aot"))) {
            return home;
        }
        for (String directory : List.of("bin", "conf", "lib")) {
            copy(home.resolve(directory), to.resolve(directory));
        }
        Files.deleteIfExists(to.resolve("lib/quorate.aot"));
        Files.deleteIfExists(to.resolve("lib/shell.aot"));
        if (cached) {
            rehearse(to.toAbsolutePath());
        }
        return to.toAbsolutePath();
    }

    private static void copy(Path from, Path to) throws IOException {
        if (!Files.isDirectory(from)) {
            // Older checkouts have no configuration there.
            return;
        }
        Files.createDirectories(to);
        try (var files = Files.newDirectoryStream(from)) {
            for (Path file : files) {
                Files.copy(file, to.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }
}
