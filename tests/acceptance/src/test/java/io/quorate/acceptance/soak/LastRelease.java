package io.quorate.acceptance.soak;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.harness.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The release from which the soak upgrades: the last line of `src/released/commits`.
record LastRelease(String version, String commit) {
    static final Path RELEASED = Archive.CHECKOUT.resolve("tests/acceptance/src/released");

    private static final String PROPERTY = "soak.release";

    /// The arguments are the checkout, the commit and the target. Without an installed Maven, it needs today's
    /// wrapper.
    private static final String BUILD = """
            set -e -o pipefail
            git -C "$1" archive "$2" | tar -x
            command -v mvn >/dev/null || cp -R "$1/mvnw" "$1/.mvn" .
            ./quorate dist
            tar -xzf dist/target/quorate-*.tar.gz -C "$3" --strip-components=1
            """;

    static LastRelease recorded() throws IOException {
        String[] words =
                Files.readAllLines(RELEASED.resolve("commits")).getLast().split(" ", -1);
        return new LastRelease(words[0], words[1]);
    }

    /// The unpacked archive: the one that the property names, or else one that is built once from the commit.
    Path home() throws IOException {
        String given = System.getProperty(PROPERTY, "");
        if (!given.isEmpty()) {
            Path home = Path.of(given).toAbsolutePath();
            if (!Files.isExecutable(home.resolve("bin/zkServer.sh"))) {
                throw new AssertionError(
                        home + " has no bin/zkServer.sh: name the unpacked archive of Quorate " + version + ".");
            }
            return home;
        }
        Path home = Archive.TARGET.resolve("releases").resolve(commit).toAbsolutePath();
        if (!Files.exists(home)) {
            build(home);
        }
        return home;
    }

    private void build(Path home) throws IOException {
        System.out.println("Building Quorate " + version + " from its commit.");
        Path unpacked = Files.createTempDirectory(Files.createDirectories(home.resolveSibling(".")), "new");
        // Outside the checkout, whose Maven settings would apply.
        Path source = Files.createTempDirectory("quorate_release");
        try {
            Command.Outcome built = Command.of(
                            "bash", "-c", BUILD, "bash", Archive.CHECKOUT.toString(), commit, unpacked.toString())
                    .onTestJdk()
                    .in(source)
                    .run();
            if (built.exitCode() != 0) {
                throw new AssertionError(
                        ("Cannot build Quorate %s from the commit %s. Fetch the whole history, or name the"
                                        + " unpacked archive with -D%s=DIRECTORY.\n%s")
                                .formatted(version, commit, PROPERTY, built.err()));
            }
            Files.move(unpacked, home);
        } finally {
            Testbed.remove(source);
            Testbed.remove(unpacked);
        }
    }
}
