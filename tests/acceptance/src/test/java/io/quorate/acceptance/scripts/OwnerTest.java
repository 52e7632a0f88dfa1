package io.quorate.acceptance.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Background;
import io.quorate.harness.Command;
import io.quorate.harness.Command.Outcome;
import io.quorate.harness.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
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

    private static Outcome asUser(String... words) {
        return command(toUser(), words).run();
    }

    private static List<String> toUser() {
        return System.getProperty("user.name", "").equals("root")
                ? List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups")
                : List.of();
    }

    private static Command command(List<String> launcher, String... words) {
        var all = new ArrayList<>(launcher);
        all.add(home.resolve("bin").resolve(words[0]).toString());
        all.addAll(List.of(words).subList(1, words.length));
        return Command.of(all).with("XDG_DATA_HOME", world.resolve("own").toString());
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

    /// Only root can make another user's files, so any other user takes the permission from its own.
    @Test
    @Tag("long")
    void aServerRunsAsItsUserAgainAfterAStartAsRoot() throws IOException {
        int port = Ports.reserve();
        String server = "localhost:" + port;
        Path config = Files.writeString(world.resolve("own/root.cfg"), """
                clientPort=%d
                clientPortAddress=127.0.0.1
                admin.enableServer=false
                dataDir=%s/own/root
                dataLogDir=%s/own/root-log
                """.formatted(port, world, world));
        String _ = shell("mkdir -p -m 777 own/root own/root-log own/root/version-2 own/root-log/version-2");
        String[] start = {"zkServer.sh", "start-foreground", config.toString()};
        try (Background asRoot = serve(command(List.of(), start), port)) {
            String _ =
                    asUser("zkCli.sh", "-server", server, "create", "/by-root").succeeded();
            String _ = shell("chmod a=r own/root*/version-2/*");
            assertThat(asUser(start))
                    .extracting(refused -> refused.out() + refused.err())
                    .asString()
                    .contains("is in use by another server");
            int _ = asRoot.stop();
        }

        try (Background _ = serve(command(toUser(), start), port)) {
            String _ = asUser("zkCli.sh", "-server", server, "create", "/by-root/by-user")
                    .succeeded();
            assertThat(asUser(start))
                    .extracting(refused -> refused.out() + refused.err())
                    .asString()
                    .contains("is in use by another server");
        } finally {
            Ports.release(port);
        }
    }

    private static Background serve(Command server, int port) throws IOException {
        Path log = world.resolve("own/server.log");
        return new Background(server.startWithLog(log), log).awaitServing(port);
    }

    @Test
    void aRehearsalThatCannotBeKeptSaysWhy() {
        Outcome rehearsal = asUser("quorate", "rehearse");
        assertThat(rehearsal.exitCode()).isEqualTo(1);
        assertThat(rehearsal.err()).startsWith("Cannot write to " + home + "/lib");
    }
}
