package io.quorate.benchmark.ensemble;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/// A build of a checkout, laid out as operators unpack it. It is a copy: whoever goes on working in that checkout does
/// not pull the jars from under the servers that are being measured.
public final class Installation {
    private Installation() {}

    /// @param from a checkout, or an unpacked distribution, which is taken as it is
    /// @param libraries the jars of the checkout's last build
    /// @param to is created
    /// @return the home of the installation
    public static Path of(Path from, Path libraries, Path to) throws IOException {
        if (Files.exists(from.resolve("bin/quorate"))) {
            return from.toAbsolutePath();
        }
        copy(from.resolve("dist/src/main/bin"), to.resolve("bin"));
        Files.copy(from.resolve("quorate"), to.resolve("bin/quorate"), StandardCopyOption.COPY_ATTRIBUTES);
        copy(libraries, to.resolve("lib"));
        return to;
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        try (var files = Files.newDirectoryStream(from)) {
            for (Path file : files) {
                Files.copy(file, to.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }
}
