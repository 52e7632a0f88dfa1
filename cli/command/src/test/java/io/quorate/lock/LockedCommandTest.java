package io.quorate.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import io.quorate.client.Client;
import io.quorate.client.ClientSettings;
import io.quorate.client.ConnectString;
import io.quorate.client.Coordinator;
import io.quorate.client.CreateMode;
import io.quorate.client.Lease;
import io.quorate.command.AtApacheServer;
import io.quorate.command.CommandRun;
import io.quorate.model.Acl;
import io.quorate.runtime.QuorateMain;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.parallel.Execution;

/// The tests that wait for a session timeout run side by side, each with a server of its own.
final class LockedCommandTest extends AtApacheServer {
    private static final String PATH = "/locks/report";

    private ClientSettings settings;
    private final StringWriter err = new StringWriter();
    private final List<ProcessHandle> started = new ArrayList<>();

    @BeforeEach
    void chooseSettings() {
        settings = ClientSettings.of(ConnectString.parse(server.address())).withSessionTimeout(Duration.ofSeconds(10));
    }

    @AfterEach
    void killProcesses() {
        started.forEach(ProcessHandle::destroyForcibly);
    }

    private Coordinator connect() throws InterruptedException {
        return Coordinator.builder(settings).connect();
    }

    private static Lease acquire(Coordinator coordinator) throws InterruptedException {
        Lease lease = coordinator.lock(PATH).visibleToKazoo().tryAcquire().orElseThrow();
        lease.onLost(lease::close);
        return lease;
    }

    private int run(Coordinator coordinator, Lease lease, String script) throws IOException {
        return new LockedCommand(lease, coordinator.sessionTimeout(), PATH, new PrintWriter(err, true))
                .run(List.of("sh", "-c", script), () -> {});
    }

    @Test
    void theCommandKnowsTheLockAndItsExitCodeIsReturned() throws Exception {
        Path told = directory.resolve("told");
        try (Coordinator coordinator = connect()) {
            Lease lease = acquire(coordinator);
            assertThat(run(coordinator, lease, "echo $QUORATE_LOCK $QUORATE_LOCK_ZXID > '" + told + "'; exit 7"))
                    .isEqualTo(7);
            assertThat(told).hasContent(PATH + " " + lease.fencingToken());
        }
        assertThat(err.toString()).isEmpty();
    }

    @Test
    @Execution(CONCURRENT)
    void theCommandIsStoppedWithAllThatItStartedWhenItsZnodeIsDeleted() throws Exception {
        Process owner = lockInAProcess("sleep 1000 & echo $!; trap '' TERM; wait; sleep 1000");
        List<ProcessHandle> worker = processes(owner, 1);
        try (Client other = Client.open(settings, ignored -> {})) {
            List<String> names = Client.await(other.getChildren(PATH, false)).names();
            assertThat(names.stream().sorted())
                    .satisfiesExactly(
                            name -> assertThat(name).matches("_c_\\p{XDigit}{32}-lock-\\d{10}"),
                            name -> assertThat(name).matches("_c_\\p{XDigit}{32}__lock__\\d{10}"));
            Client.await(other.delete(PATH + "/" + Collections.max(names), Client.ANY_VERSION));
        }
        assertThat(owner.waitFor()).isEqualTo(LockCommand.FAILED);
        assertThat(messages()).contains("Lost /locks/report: its znode is gone. Stopping the command.");
        assertThat(worker).noneMatch(LockedCommandTest::runs);
    }

    @Test
    @Execution(CONCURRENT)
    void theCommandIsStoppedWhenNoServerConfirmsTheLock() throws Exception {
        try (Coordinator coordinator = Coordinator.builder(settings)
                .sessionTimeout(Duration.ofSeconds(4))
                .connect()) {
            Lease lease = coordinator.lock(PATH).acquire();
            server.stop();
            assertThat(run(coordinator, lease, "exec sleep 1000")).isEqualTo(LockCommand.FAILED);
        }
        assertThat(err.toString()).startsWith("Lost /locks/report: no server has confirmed it for ");
    }

    @Test
    void theCommandIsNotStartedWithALostLease() throws Exception {
        Coordinator coordinator = connect();
        Lease lease = acquire(coordinator);
        coordinator.close();
        assertThat(run(coordinator, lease, "touch '" + directory.resolve("ran") + "'"))
                .isEqualTo(LockCommand.FAILED);
        assertThat(err.toString()).contains("The command was not started.");
        assertThat(directory.resolve("ran")).doesNotExist();
    }

    @Test
    @Execution(CONCURRENT)
    void givingUpNamesTheHolder() throws Exception {
        // A holder without a lease, which could end while the process starts.
        try (Client client = openClient()) {
            for (String path : List.of("/locks", PATH, PATH + "/holder__lock__0000000000")) {
                Client.await(client.create(
                        path, "host-1".getBytes(StandardCharsets.UTF_8), Acl.OPEN, CreateMode.PERSISTENT, 0));
            }
        }
        int exitCode = lockInAProcess("true", "--wait", "1").waitFor();
        assertThat(exitCode).as(messages()).isEqualTo(LockCommand.BUSY);
        assertThat(messages()).contains("host-1 has /locks/report; waiting.");
    }

    @Test
    @Tag("long")
    void aBusyLockAndAMissingServerHaveTheirOwnExitCodes() throws Exception {
        try (Coordinator holder = connect()) {
            holder.lock(PATH).as("host-1").acquire();
            assertThat(lockInAProcess("true", "--no-wait").waitFor()).isEqualTo(LockCommand.BUSY);
            assertThat(messages()).contains("host-1 has /locks/report.");

            Process waiter = lockInAProcess("true", "--wait", "10");
            while (waiter.isAlive() && !messages().contains("waiting")) {
                waiter.waitFor(50, TimeUnit.MILLISECONDS);
            }
            server.stop();
            assertThat(waiter.waitFor()).isEqualTo(LockCommand.FAILED);
        }
        assertThat(lockInAProcess("true", "--no-wait").waitFor()).isEqualTo(LockCommand.FAILED);
        assertThat(messages()).contains("No server answers yet (" + server.address(), "No server answers: ");
    }

    /// Of the last process.
    private String messages() throws IOException {
        return Files.readString(directory.resolve("messages"));
    }

    private Process lockInAProcess(String script, String... options) throws IOException {
        List<String> words = new ArrayList<>(List.of(QuorateMain.class.getName()));
        words.addAll(List.of("lock", "-s", server.address(), "--session-timeout", "10"));
        words.addAll(List.of(options));
        words.addAll(List.of(PATH, "--", "sh", "-c", script));
        return CommandRun.inAProcess(words)
                .redirectError(directory.resolve("messages").toFile())
                .start();
    }

    private static ProcessHandle command(BufferedReader output) throws IOException {
        return ProcessHandle.of(Long.parseLong(output.readLine())).orElseThrow();
    }

    @Test
    @Execution(CONCURRENT)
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
        try (Coordinator coordinator = connect()) {
            acquire(coordinator).close();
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

    /// A command that ignores TERM, with two workers whose parent has ended. It prints the three process ids.
    private static final String STUBBORN =
            """
            trap '' TERM
            (sleep 1000 & echo $!)
            (%s sleep 1000 & echo $!)
            echo $$
            exec sleep 1000
            """.formatted(Files.exists(Path.of("/proc/self/limits")) ? "env -i setsid" : "");

    private List<ProcessHandle> processes(Process owner, int count) throws IOException {
        started.add(owner.toHandle());
        List<ProcessHandle> processes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            processes.add(command(owner.inputReader()));
        }
        started.addAll(processes);
        return processes;
    }

    /// A process whose parent is stopped stays as a zombie, which has no command.
    private static boolean runs(ProcessHandle process) {
        return process.isAlive() && process.info().command().isPresent();
    }

    private static void signal(String name, Process process) throws Exception {
        assertThat(new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid())
                        .start()
                        .waitFor())
                .isZero();
    }

    private void theNextOwnerFindsNoneOf(List<ProcessHandle> processes) throws Exception {
        try (Coordinator next = connect();
                Lease _ = next.lock(PATH).acquire(Duration.ofMinutes(1))) {
            assertThat(processes).noneMatch(LockedCommandTest::runs);
        }
    }

    @Test
    @Execution(CONCURRENT)
    @Tag("long")
    void theCommandAndItsWorkersEndBeforeTheSessionOfAStoppedOwner() throws Exception {
        Process owner = lockInAProcess(STUBBORN);
        List<ProcessHandle> processes = processes(owner, 3);
        signal("STOP", owner);
        theNextOwnerFindsNoneOf(processes);
        signal("CONT", owner);
        assertThat(owner.waitFor()).isEqualTo(LockCommand.FAILED);
    }

    @Test
    @Execution(CONCURRENT)
    void theCommandAndItsWorkersEndBeforeTheSessionOfAKilledOwner() throws Exception {
        Process owner = lockInAProcess(STUBBORN);
        List<ProcessHandle> processes = processes(owner, 3);
        // As `pkill -9 -f quorate` does. The owner is stopped, so that it starts no new watchdog meanwhile.
        signal("STOP", owner);
        owner.children()
                .filter(child -> child.info().commandLine().orElse("").contains("quorate"))
                .forEach(ProcessHandle::destroyForcibly);
        signal("KILL", owner);
        theNextOwnerFindsNoneOf(processes);
    }

    @Test
    void workersEndWithACommandThatIsToldToEnd() throws Exception {
        Process owner = lockInAProcess("(sleep 1000 & echo $!); exec sleep 1000");
        List<ProcessHandle> worker = processes(owner, 1);
        signal("TERM", owner);
        theNextOwnerFindsNoneOf(worker);
        assertThat(owner.waitFor()).isEqualTo(128 + 15);
    }

    /// Linux shows such a process as a zombie.
    @Test
    @EnabledOnOs(OS.LINUX)
    void aCommandWhoseFirstThreadHasEndedIsStopped() throws Exception {
        assumeTrue(new ProcessBuilder("sh", "-c", "command -v python3").start().waitFor() == 0, "there is no Python");
        Process owner = lockInAProcess("""
                exec python3 -c 'if 1:
                    import ctypes, os, threading, time
                    def work():
                        while open("/proc/self/stat").read().rsplit(") ")[-1][0] != "Z":
                            time.sleep(0.01)
                        print(os.getpid(), flush=True)
                        time.sleep(1000)
                    threading.Thread(target=work).start()
                    ctypes.CDLL(None).pthread_exit(0)'
                """);
        ProcessHandle command = processes(owner, 1).getFirst();
        signal("TERM", owner);
        assertThat(command.onExit()).succeedsWithin(Duration.ofMinutes(1));
    }

    /// The worker ends only after the message that the lock is kept for it.
    @Test
    void theLockIsKeptForAWorkerThatOutlivesTheCommandButNotForADaemon() throws Exception {
        assumeTrue(new ProcessBuilder("sh", "-c", "command -v perl").start().waitFor() == 0, "there is no Perl");
        Path said = directory.resolve("said");
        Path done = directory.resolve("done");
        Path daemon = directory.resolve("daemon");
        String script = """
                perl -MPOSIX -e 'setsid; open F, ">", shift; print F $$; close F; sleep 1000' '%1$s' >&- 2>&- &
                until [ -s '%1$s' ]; do sleep 0.1; done
                (for i in $(seq 600); do [ -s '%2$s' ] || sleep 0.1; done; touch '%3$s') >&- 2>&- &
                exit 7
                """.formatted(daemon, said, done);
        try (Coordinator coordinator = connect();
                PrintWriter messages = new PrintWriter(Files.newBufferedWriter(said))) {
            int exitCode = new LockedCommand(acquire(coordinator), coordinator.sessionTimeout(), PATH, messages)
                    .run(List.of("sh", "-c", script), () -> {});
            started.add(
                    ProcessHandle.of(Long.parseLong(Files.readString(daemon))).orElseThrow());
            assertThat(exitCode).isEqualTo(7);
        }
        assertThat(done).exists();
        assertThat(said).content().startsWith("The command has ended. Keeping /locks/report until");
        assertThat(started).allMatch(LockedCommandTest::runs);
    }

    @Test
    void aCommandThatDoesNotExistIsNotStarted() throws Exception {
        try (Coordinator coordinator = connect()) {
            assertThatIOException()
                    .isThrownBy(() -> new LockedCommand(
                                    acquire(coordinator), coordinator.sessionTimeout(), PATH, new PrintWriter(err))
                            .run(List.of("no-such-command"), () -> {}))
                    .withMessageContaining("no-such-command");
        }
    }

    private static String refused(Object... words) {
        String err = CommandRun.of(new LockCommand(), words).failed(LockCommand.INVALID);
        return err.lines().findFirst().orElse("");
    }

    @Test
    void invalidArgumentsAreExplained() {
        assertThat(refused("/a", "ls", "/")).isEqualTo("Write -- before the command: quorate lock /a -- ls /");
        assertThat(refused("/a b", "sh", "x y")).endsWith("quorate lock '/a b' -- sh 'x y'");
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
