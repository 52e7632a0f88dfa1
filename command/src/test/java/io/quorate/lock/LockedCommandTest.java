package io.quorate.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.apache.ApacheServer;
import io.quorate.client.Client;
import io.quorate.client.ClientSettings;
import io.quorate.client.ConnectString;
import io.quorate.runtime.QuorateMain;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

final class LockedCommandTest {
    private static final String PATH = "/locks/report";

    @TempDir
    private Path directory;

    private ApacheServer server;
    private ClientSettings settings;
    private final StringWriter err = new StringWriter();

    @BeforeEach
    void startServer() {
        server = new ApacheServer(directory.resolve("data"));
        settings = ClientSettings.of(ConnectString.parse(server.address())).withSessionTimeout(Duration.ofSeconds(4));
    }

    @AfterEach
    void stopServer() {
        server.close();
    }

    private ZnodeLock acquired() throws InterruptedException {
        ZnodeLock lock = ZnodeLock.open(settings, PATH, "test");
        assertThat(lock.acquire(0, ignored -> {})).isTrue();
        return lock;
    }

    private int run(ZnodeLock lock, String script) throws IOException {
        return new LockedCommand(lock, PATH, new PrintWriter(err, true)).run(List.of("sh", "-c", script));
    }

    @Test
    void theCommandKnowsTheLockAndItsExitCodeIsReturned() throws Exception {
        Path told = directory.resolve("told");
        try (ZnodeLock lock = acquired()) {
            assertThat(run(lock, "echo $QUORATE_LOCK $QUORATE_LOCK_ZXID > '" + told + "'; exit 7"))
                    .isEqualTo(7);
            assertThat(told).hasContent(PATH + " " + lock.zxid());
        }
        assertThat(err.toString()).isEmpty();
    }

    @Test
    void theCommandIsStoppedWithAllThatItStartedWhenItsZnodeIsDeleted() throws Exception {
        Path pid = directory.resolve("pid");
        try (ZnodeLock lock = acquired();
                Client other = Client.open(settings, ignored -> {})) {
            for (String name : Client.await(other.getChildren(PATH, false)).names()) {
                Client.await(other.delete(PATH + "/" + name, Client.ANY_VERSION));
            }
            assertThat(run(lock, "sleep 1000 & echo $! > '" + pid + "'; trap '' TERM; wait; sleep 1000"))
                    .isEqualTo(LockCommand.FAILED);
        }
        assertThat(err.toString()).startsWith("Lost /locks/report: its znode is gone.");
        assertThat(ProcessHandle.of(Long.parseLong(Files.readString(pid).strip()))
                        .filter(ProcessHandle::isAlive))
                .isEmpty();
    }

    @Test
    void theCommandIsStoppedWhenNoServerConfirmsTheLock() throws Exception {
        try (ZnodeLock lock = acquired()) {
            server.stop();
            assertThat(run(lock, "exec sleep 1000")).isEqualTo(LockCommand.FAILED);
        }
        assertThat(err.toString()).startsWith("Lost /locks/report: ");
    }

    private Process lockInAProcess(String script) throws IOException {
        List<String> words = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                QuorateMain.class.getName()));
        words.addAll(List.of("lock", "-s", server.address(), "--session-timeout", "4", PATH, "--", "sh", "-c", script));
        return new ProcessBuilder(words)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    private static ProcessHandle command(BufferedReader output) throws IOException {
        return ProcessHandle.of(Long.parseLong(output.readLine())).orElseThrow();
    }

    @Test
    void theCommandEndsWithItsOwnerAndTheNextOneRuns() throws Exception {
        Process first = lockInAProcess("echo $$; exec sleep 1000");
        try (BufferedReader output = first.inputReader()) {
            ProcessHandle command = command(output);
            Process second = lockInAProcess("echo $$; exec sleep 1000");
            first.destroyForcibly();
            command.onExit().get(1, TimeUnit.MINUTES);
            try (BufferedReader next = second.inputReader()) {
                command = command(next);
                // TERM: the command is told to end, and its exit code is returned.
                second.destroy();
                command.onExit().get(1, TimeUnit.MINUTES);
                assertThat(second.waitFor(1, TimeUnit.MINUTES)).isTrue();
                assertThat(second.exitValue()).isEqualTo(128 + 15);
            }
        }
        try (ZnodeLock lock = ZnodeLock.open(settings, PATH, "test")) {
            assertThat(lock.acquire(0, ignored -> {})).isTrue();
        }
    }

    @Test
    void theCommandEndsWithAnOwnerThatIsKilledWhileItStartsTheCommand() throws Exception {
        Path pid = directory.resolve("pid");
        Process owner = lockInAProcess("echo $$ > '" + pid + "'; kill -KILL $PPID; exec sleep 1000");
        assertThat(owner.waitFor()).isEqualTo(128 + 9);
        Optional<ProcessHandle> command =
                ProcessHandle.of(Long.parseLong(Files.readString(pid).strip()));
        if (command.isPresent()) {
            try {
                assertThat(command.get().onExit()).succeedsWithin(Duration.ofMinutes(1));
            } finally {
                command.get().destroyForcibly();
            }
        }
    }

    private String refused(String... words) {
        StringWriter said = new StringWriter();
        int exitCode = new CommandLine(new LockCommand())
                .setErr(new PrintWriter(said, true))
                .execute(words);
        assertThat(exitCode).isEqualTo(LockCommand.INVALID);
        return said.toString().lines().findFirst().orElse("");
    }

    @Test
    void invalidArgumentsAreExplained() {
        assertThat(refused("/a", "ls", "/")).isEqualTo("Write -- before the command: quorate lock /a -- ls /");
        assertThat(refused("a", "--", "ls"))
                .isEqualTo("'a' is not the path of a znode: Path must start with / character.");
        assertThat(refused("/", "--", "ls")).startsWith("/ cannot be a lock");
        assertThat(refused("/a", "-n", "-w", "5", "--", "ls")).isEqualTo("Use either --wait or --no-wait.");
        assertThat(refused("/a", "-w", "-5", "--", "ls")).startsWith("--wait and --at-least must be 0 or more");
        assertThat(refused("/a", "--auth", "user", "--", "ls"))
                .isEqualTo("The credentials do not have the form user:password.");
        assertThat(refused("-s", "host:x", "/a", "--", "ls")).startsWith("--server: ");
        assertThat(refused("/a")).startsWith("Missing required parameter: 'COMMAND'");
    }
}
