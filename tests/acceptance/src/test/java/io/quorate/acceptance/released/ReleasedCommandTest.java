package io.quorate.acceptance.released;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.OnTestbed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The exit codes and JSON fields of the last release.
final class ReleasedCommandTest extends OnTestbed {
    private ReleasedServer start(Release release) throws IOException {
        Path directory = release.unpack("alone.tar.gz", testbed.directory().resolve("alone"));
        Path _ = release.unpack("backup.tar.gz", directory.resolve("backup"));
        return ReleasedServer.standalone(testbed, directory);
    }

    private static CommandListing commands(ReleasedServer server) {
        return new CommandListing(
                Archive.unpackedOnce(),
                server.directory(),
                server.clientPort(),
                Release.QUERIES,
                Flavor::withTestJvmFlags);
    }

    @Test
    void jsonHasItsFieldsAndScriptsTheirExitCodes() throws IOException {
        Release release = Release.last();
        CommandListing commands = commands(start(release));
        Set<String> today = new TreeSet<>(commands.ofInvocations("invocations"));
        today.addAll(commands.ofShell());

        release.expectKept(release.lines("invocations.txt"), today);
    }

    @Test
    @Tag("long")
    void everyCommandHasItsExitCodes() throws IOException {
        Release release = Release.last();

        release.expectKept(release.lines("exits.txt"), commands(start(release)).ofInvocations("exits"));
    }
}
