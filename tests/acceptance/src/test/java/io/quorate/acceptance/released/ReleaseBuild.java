package io.quorate.acceptance.released;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.harness.Command;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// The last release, whose servers tests can run. `src/released/last` has its version and commit.
public record ReleaseBuild(String version, String commit) {
    /// Followed by a version, it names the unpacked archive of that release.
    private static final String PROPERTY = "acceptance.release.";

    /// The arguments are the checkout, the commit and the target.
    private static final String BUILD = """
            set -e -o pipefail
            git -C "$1" archive "$2" | tar -x
            ./quorate dist
            tar -xzf dist/target/quorate-*.tar.gz -C "$3" --strip-components=1
            """;

    public static ReleaseBuild last() throws IOException {
        String[] words =
                Files.readString(Release.FOLDERS.resolve("last")).strip().split(" ", 2);
        return new ReleaseBuild(words[0], words[1]);
    }

    /// The unpacked archive: the one that the property names, or else one that is built once from the commit.
    public Path home() throws IOException {
        String given = System.getProperty(PROPERTY + version, "");
        if (!given.isEmpty()) {
            Path home = Path.of(given).toAbsolutePath();
            if (!Files.isExecutable(home.resolve("bin/zkServer.sh"))) {
                throw new AssertionError(
                        home + " has no bin/zkServer.sh: name the unpacked archive of Quorate " + version + ".");
            }
            return home;
        }
        Path builds = Files.createDirectories(Archive.TARGET.resolve("releases").toAbsolutePath());
        Path home = builds.resolve(commit);
        // Another test JVM may need the same release.
        try (var file = FileChannel.open(
                        builds.resolve(commit + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock _ = file.lock()) {
            if (!Files.exists(home)) {
                build(home);
            }
        }
        return home;
    }

    private void build(Path home) throws IOException {
        System.out.println("Building Quorate " + version + " from its commit.");
        Path unpacked = Files.createTempDirectory(home.resolveSibling("."), "new");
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
                                .formatted(version, commit, PROPERTY + version, built.err()));
            }
            Files.move(unpacked, home);
        } finally {
            Testbed.remove(source);
            Testbed.remove(unpacked);
        }
    }

    @Override
    public String toString() {
        return version;
    }
}
