package io.quorate.acceptance.harness;

import io.quorate.harness.Command;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// The distribution archive under test.
public final class Archive {
    /// The build directory of this module.
    static final Path TARGET = Path.of(System.getProperty("acceptance.directory", "target"));

    /// The working directory of this test JVM. Other forks have their own.
    static final Path WORK_DIRECTORY = TARGET.resolve("tests-" + System.getProperty("tests.process", "1"));

    private Archive() {}

    private static final class Shared {
        static final SharedInstallation COPY = new SharedInstallation(archive());
    }

    /// The unpacked copy that all tests share. Do not modify it.
    public static Path unpackedOnce() {
        return Shared.COPY.home();
    }

    /// A script of the shared copy, such as `zkCli.sh`, with the JVM options of the tests.
    public static Command script(String name, Object... arguments) {
        Path script = unpackedOnce().resolve("bin").resolve(name);
        return Flavor.withTestJvmFlags(Command.of(Stream.concat(Stream.of(script), Stream.of(arguments))
                .map(Object::toString)
                .toList()));
    }

    /// Links the shared copy's class caches into another copy, whose JVMs then start faster. The jars must
    /// have kept their modification times.
    public static void shareClassCaches(Path home) throws IOException {
        try (var caches = Files.newDirectoryStream(unpackedOnce().resolve("lib"), "*.aot")) {
            for (Path cache : caches) {
                Files.createLink(home.resolve("lib").resolve(cache.getFileName()), cache);
            }
        }
    }

    private static Path archive() {
        Path archive = Path.of(System.getProperty("acceptance.archive", ""));
        if (!Files.isRegularFile(archive)) {
            throw new AssertionError(
                    "There is no '" + archive + "': the module dist packs it, in the phase 'package'.");
        }
        return archive;
    }

    /// Unpacks a fresh copy into `directory` and returns its home directory.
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
