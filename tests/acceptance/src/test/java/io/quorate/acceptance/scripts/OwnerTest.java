package io.quorate.acceptance.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Archive;
import io.quorate.harness.Command;
import io.quorate.harness.Command.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// An installation that root owns and another user runs.
final class OwnerTest {
    /// Not below the checkout, which another user may not be able to reach.
    private static Path world = Path.of("");

    private static Path home = Path.of("");

    @BeforeAll
    static void install() throws IOException {
        world = Files.createTempDirectory("quorate-owner-test");
        home = Archive.unpackInto(world);
        Files.createDirectory(world.resolve("own"));
        String _ = shell("chmod -R go+rX,a-w . && chmod -R a+w own");
    }

    @AfterAll
    static void remove() {
        String _ = shell("chmod -R u+w . && rm -r " + world);
    }

    private static String shell(String line) {
        return Command.of("bash", "-c", "cd " + world + " && " + line).run().succeeded();
    }

    private Outcome asUser(String... words) {
        var all = new ArrayList<String>();
        if (System.getProperty("user.name", "").equals("root")) {
            all.addAll(List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"));
        }
        all.add(home.resolve("bin").resolve(words[0]).toString());
        all.addAll(List.of(words).subList(1, words.length));
        return Command.of(all)
                .with("XDG_DATA_HOME", world.resolve("own").toString())
                .run();
    }

    /// The invalid port makes `up` exit before it starts servers.
    @Test
    void upFindsAPlaceOfTheUsersOwn() {
        Outcome up = asUser("quorate", "up", "--port", "65000");
        assertThat(up.err())
                .contains(home + "/data cannot be written by this user, so the ensemble is in " + world
                        + "/own/quorate; --data chooses another place.")
                .contains("--port is 65000;");
    }

    @Test
    void aServerThatCannotLogSaysWhatToSet() throws IOException {
        Path config = Files.writeString(
                world.resolve("own/zoo.cfg"), "clientPort=1\ndataDir=" + world.resolve("own/data") + "\n");
        Outcome start = asUser("zkServer.sh", "start", config.toString());
        assertThat(start.exitCode()).isEqualTo(1);
        assertThat(start.err())
                .contains("Cannot write " + home + "/logs/")
                .endsWith(", where the log goes: set ZOO_LOG_DIR to a directory that this user can write.\n");
    }

    @Test
    void aRehearsalThatCannotBeKeptSaysWhy() {
        Outcome rehearsal = asUser("quorate", "rehearse");
        assertThat(rehearsal.exitCode()).isEqualTo(1);
        assertThat(rehearsal.err()).startsWith("Cannot write to " + home + "/lib");
    }
}
