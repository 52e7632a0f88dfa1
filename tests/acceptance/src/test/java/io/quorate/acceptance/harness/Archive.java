package io.quorate.acceptance.harness;

import io.quorate.harness.Command;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// The archive that operators download: what is tested is what is in there.
public final class Archive {
    /// Where this module builds.
    static final Path TARGET = Path.of(System.getProperty("acceptance.directory", "target"));

    /// Everything that the tests of this process write is below it. Others may run beside it.
    static final Path WORKSHOP = TARGET.resolve("tests-" + System.getProperty("tests.process", "1"));

    private Archive() {}

    private static final class Shared {
        static final UnpackedOnce COPY = new UnpackedOnce(archive());
    }

    /// One copy for all servers that do not need one of their own.
    public static Path unpackedOnce() {
        return Shared.COPY.home();
    }

    private static Path archive() {
        Path archive = Path.of(System.getProperty("acceptance.archive", ""));
        if (!Files.isRegularFile(archive)) {
            throw new AssertionError(
                    "There is no '" + archive + "': the module dist packs it, in the phase 'package'.");
        }
        return archive;
    }

    /// Unpacks it below `directory` and returns the one directory that was in it.
    public static Path unpackInto(Path directory) {
        Path archive = archive();
        try {
            Files.createDirectories(directory);
            String _ = Command.of("tar", "-xzf", archive.toString())
                    .in(directory)
                    .run()
                    .succeeded();
            try (Stream<Path> content = Files.list(directory)) {
                List<Path> unpacked = content.filter(
                                path -> path.getFileName().toString().startsWith("quorate-"))
                        .toList();
                if (unpacked.size() != 1) {
                    throw new AssertionError(archive + " holds " + unpacked + ", not one directory quorate-VERSION");
                }
                return unpacked.getFirst();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot unpack " + archive, e);
        }
    }
}
