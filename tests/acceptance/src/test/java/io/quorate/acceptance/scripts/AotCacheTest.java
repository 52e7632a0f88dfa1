package io.quorate.acceptance.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.harness.Command;
import io.quorate.harness.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// When the AOT caches are written and used. Java is a stand-in, which runs the file `rehearsal` in place of one.
final class AotCacheTest extends OnTestbed {
    private static final String USED = "-XX:AOTCache=";
    private static final String WANTED = "-Dio.quorate.aot.script=";

    private Path file(String name) {
        return testbed.directory().resolve(name).toAbsolutePath();
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(file(name).getParent());
        Files.writeString(file(name), text);
    }

    @BeforeEach
    void install() throws IOException {
        write("home/lib/quorate-server.jar", "classes");
        String _ = Command.of(
                        "cp",
                        "-R",
                        Archive.CHECKOUT.resolve("dist/src/main/bin").toString(),
                        "home")
                .in(testbed.directory())
                .run()
                .succeeded();
        write("java/release", "JAVA_VERSION=\"25.0.1\"\n");
        write("java/lib/modules", "modules");
        write("java/bin/java", """
                #!/bin/sh
                case $* in
                  *showSettings*) cat '%1$s/limits' >&2 ;;
                  *AOTCacheOutput*) echo $$ >>'%1$s/rehearsals' && . '%1$s/rehearsal' ;;
                esac
                """.formatted(file("")));
        assertThat(file("java/bin/java").toFile().setExecutable(true)).isTrue();
        write("limits", "CPU Quota: -1\nMemory Limit: Unlimited\n");
        write("rehearsal", "touch quorate.aot shell.aot command.aot");
    }

    private Command script(String name, String argument) {
        return Command.of(file(name).toString(), argument)
                .with("JAVA_HOME", file("java").toString())
                .with("TMPDIR", file("").toString())
                .in(testbed.directory());
    }

    private String serverCommand(String home) {
        return script(home + "/bin/zkServer.sh", "print-cmd").run().succeeded();
    }

    /// The script's input is open, as that from a server.
    private Process startBesideServer() throws IOException {
        var builder = new ProcessBuilder(file("home/bin/rehearse.sh").toString(), "--beside-server");
        builder.environment().put("JAVA_HOME", file("java").toString());
        builder.environment().put("TMPDIR", file("").toString());
        return builder.redirectErrorStream(true).start();
    }

    private String besideServer() throws IOException {
        return startBesideServer().inputReader().readAllAsString();
    }

    private List<String> inLib() throws IOException {
        try (Stream<Path> files = Files.list(file("home/lib"))) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"java/lib/modules", "home/lib/quorate-server.jar", "home/lib/added.jar"})
    void theCachesAreWrittenOnceAndAgainAfterAChange(String changed) throws IOException {
        assertThat(serverCommand("home")).contains(WANTED).doesNotContain(USED);
        assertThat(besideServer()).startsWith("Wrote the AOT caches");
        assertThat(inLib())
                .containsExactly("aot.stamp", "command.aot", "quorate-server.jar", "quorate.aot", "shell.aot");
        assertThat(serverCommand("home")).contains(USED).doesNotContain(WANTED);
        assertThat(besideServer()).isEmpty();

        write(changed, "another release");

        assertThat(serverCommand("home")).contains(WANTED).doesNotContain(USED);
        assertThat(besideServer()).startsWith("Wrote the AOT caches");
        assertThat(serverCommand("home")).contains(USED);
    }

    @Test
    void aMovedInstallationWantsNewCaches() throws IOException {
        String _ = besideServer();
        Files.move(file("home"), file("moved"));

        assertThat(serverCommand("moved")).contains(WANTED).doesNotContain(USED);
    }

    @Test
    void aFailureIsNotRepeated() throws IOException {
        write("rehearsal", "touch quorate.aot; echo no loopback; exit 1");

        assertThat(besideServer()).contains("no loopback", "No AOT cache was written");
        assertThat(inLib()).containsExactly("aot.stamp", "quorate-server.jar");
        assertThat(serverCommand("home")).doesNotContain(WANTED, USED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"CPU Quota: 50000us", "Memory Limit: 2.00G"})
    void aServerDoesNotShareItsLimits(String limit) throws IOException {
        write("limits", limit);

        assertThat(besideServer()).contains("is limited");
        assertThat(file("rehearsals")).doesNotExist();
    }

    @Test
    void oneServerRehearsesAndNothingOutlivesIt() throws Exception {
        write("rehearsal", "touch quorate.aot; sleep 600 & touch ../../../begun; wait");
        Process first = startBesideServer();
        Eventually.holds("the rehearsal has begun", () -> Files.exists(file("begun")));
        List<ProcessHandle> started = first.descendants().toList();
        assertThat(besideServer()).isEmpty();
        assertThat(Files.readAllLines(file("rehearsals"))).hasSize(1);

        first.getOutputStream().close();

        assertThat(first.waitFor()).isOne();
        // A zombie has no command.
        Eventually.holds(
                "all have ended",
                () -> started.stream().allMatch(each -> each.info().command().isEmpty()));
        assertThat(inLib()).containsExactly("quorate-server.jar");
        assertThat(serverCommand("home")).contains(WANTED);
    }

    @Test
    void outsideLibOnlyTheUsersOwnDirectoryCounts() throws IOException {
        String _ = besideServer();
        Path own = file("quorate-cache-" + Files.getAttribute(file("home"), "unix:uid"));
        Files.createDirectory(file("other"));
        for (String name : List.of("aot.stamp", "quorate.aot")) {
            Files.move(file("home/lib/" + name), file("other/" + name));
        }

        Files.createSymbolicLink(own, file("other"));
        assertThat(serverCommand("home")).doesNotContain(USED);

        Files.delete(own);
        Files.move(file("other"), own);
        assertThat(serverCommand("home")).contains(USED + own);
    }

    /// A cache appears without the operator's help, so it must not keep a server with any options from starting.
    @ParameterizedTest
    @ValueSource(
            strings = {"-XX:AOTMode=off", "-XX:AOTCacheOutput=mine", "-XX:ArchiveClassesAtExit=mine", "-Xshare:auto"})
    void theUsersOwnOptionsForCachesWin(String option) throws IOException {
        String _ = besideServer();

        assertThat(script("home/bin/zkServer.sh", "print-cmd")
                        .with("JVMFLAGS", option)
                        .run()
                        .succeeded())
                .doesNotContain(WANTED, USED);
    }
}
