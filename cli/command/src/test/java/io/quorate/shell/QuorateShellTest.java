package io.quorate.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.ClientSettings;
import io.quorate.client.ConnectionState;
import io.quorate.client.CreateMode;
import io.quorate.command.AtApacheServer;
import io.quorate.command.ClientConfiguration;
import io.quorate.command.ThreeServers;
import io.quorate.model.Acl;
import io.quorate.shell.commands.Commands;
import io.quorate.shell.session.Command;
import io.quorate.shell.session.Flag;
import io.quorate.shell.session.ShellSession;
import io.quorate.shell.session.ShellStyle;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.LinkedBlockingQueue;
import org.jline.reader.Candidate;
import org.junit.jupiter.api.Test;

/// How `quorate shell` differs from `zkCli.sh`, at Apache's server.
final class QuorateShellTest extends AtApacheServer {
    private Duration sessionTimeout = Duration.ofSeconds(10);

    private ShellSession session(PrintStream out, PrintStream err) {
        ShellSession shell = new ShellSession(
                ShellStyle.QUORATE, servers -> ClientSettings.of(servers).withSessionTimeout(sessionTimeout), out, err);
        shell.expect(server.address());
        return shell;
    }

    private static PrintStream nowhere() {
        return new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
    }

    /// Sends `lines` through a pipe.
    private Outcome pipe(String lines) throws IOException, InterruptedException {
        return Outcome.ofLines(lines, this::session);
    }

    private Outcome run(String... words) throws IOException, InterruptedException {
        return Outcome.ofQuorate(server.address(), words);
    }

    @Test
    void aCommandPrintsItsAnswerAlone() throws Exception {
        assertThat(run("create", "/a", "hello").exitCode()).isZero();
        assertThat(run("get", "/a")).isEqualTo(new Outcome("hello\n", "", 0));
    }

    @Test
    void aServerThatRefusesIsNamedAtOnce() throws Exception {
        try (Socket port = ThreeServers.closedPort()) {
            String address = "127.0.0.1:" + port.getLocalPort();
            assertThat(Outcome.ofQuorate(address, "ls", "/"))
                    .isEqualTo(new Outcome("", "Cannot connect to " + address + ": Connection refused\n", 1));
        }
    }

    @Test
    void aSilentServerIsAwaitedAsLongAsWanted() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + silent.getLocalPort();
            // Only the session is left waiting, and not the `srvr` with which the shell looks for a reason.
            var _ = ForkJoinPool.commonPool().submit(() -> {
                try (silent;
                        var _ = silent.accept();
                        Socket probe = silent.accept()) {
                    probe.getOutputStream().write(probe.getInputStream().readNBytes(4));
                    return true;
                }
            });
            assertThat(Outcome.ofQuorate(address, "--connect-timeout", "100ms", "ls", "/"))
                    .isEqualTo(new Outcome("", "Cannot connect to " + address + ": no reply within 100 ms\n", 1));
        }
    }

    @Test
    void helpAndMistakesNeedNoServer() throws Exception {
        assertThat(Outcome.of(ShellStyle.QUORATE, "help", "get").out()).startsWith("get ");
        assertThat(Outcome.of(ShellStyle.QUORATE, "delet", "/a"))
                .isEqualTo(new Outcome(
                        "", "Unknown command delet. Did you mean `delete`? `help` lists all commands.\n", 127));
        assertThat(Outcome.of(ShellStyle.QUORATE, "--sever", "x").err())
                .isEqualTo("Unknown option --sever. Did you mean `--server`? --help lists all options.\n");
        assertThat(Outcome.of(ShellStyle.QUORATE, "--help").out())
                .contains("QUORATE_SERVER", "QUORATE_AUTH", "\nRead\n")
                .contains(Commands.all(ShellStyle.QUORATE).stream()
                        .map(command -> "\n  " + command.name() + " ")
                        .toList())
                .doesNotContainPattern(".{81}");
    }

    @Test
    void optionsMayFollowTheCommandOrComeFromTheEnvironment() throws Exception {
        Map<String, String> environment = Map.of("QUORATE_SERVER", "zk1", "QUORATE_AUTH", "a:b");
        ShellOptions options =
                new ShellOptions(ShellStyle.QUORATE, environment, "get", "-s", "/a", "--output=json", "--", "--server");
        assertThat(options.server(ClientConfiguration.read(null, Map.of()))).isEqualTo("zk1");
        ClientConfiguration configuration = ClientConfiguration.read(null, environment);
        assertThat(configuration.credentials(options.credentials())).isEqualTo("a:b");
        assertThat(options.wantsJson()).isTrue();
        assertThat(options.command()).containsExactly("get", "-s", "/a", "--", "--server");
        assertThat(new ShellOptions(ShellStyle.QUORATE, environment, "--server", "zk2", "--auth", "c:d"))
                .satisfies(given -> assertThat(given.server(ClientConfiguration.read(null, Map.of())))
                        .isEqualTo("zk2"))
                .satisfies(given -> assertThat(configuration.credentials(given.credentials()))
                        .isEqualTo("c:d"));
        // An unset variable in a script must not lead to another ensemble.
        assertThat(new ShellOptions(ShellStyle.QUORATE, environment, "--server", "")
                        .server(ClientConfiguration.read(null, Map.of())))
                .isEmpty();
        assertThat(new ShellOptions(ShellStyle.ZOOKEEPER, environment, "ls")
                        .server(ClientConfiguration.read(null, Map.of())))
                .isEqualTo("localhost:2181");
    }

    @Test
    void credentialsAreSentAndNeverShown() throws Exception {
        assertThat(run("--auth", "me:sesame", "whoami").out())
                .contains("digest: me")
                .doesNotContain("sesame");
        assertThat(run("--auth", "digest:me:sesame", "whoami").out()).contains("digest: me\n");
        assertThat(run("--auth", "sesame", "whoami"))
                .isEqualTo(new Outcome("", "The credentials do not have the form user:password.\n", 1));
        assertThat(pipe("""
                        addauth digest me:sesame
                        adauth digest me:sesame
                        ls /
                        history
                        """).out()).isEqualTo("""
                        zookeeper
                        0 - ls /
                        1 - history
                        """);
    }

    @Test
    void credentialsAreKeptAfterAnInvalidConnectString() throws Exception {
        Outcome outcome = pipe("""
                addauth digest me:sesame
                connect 127.0.0.1:port
                connect
                whoami
                """);

        assertThat(outcome.err()).contains("expected a number from 1 to 65535");
        assertThat(outcome.out()).contains("digest: me\n");
    }

    @Test
    void pathsAreRelativeToTheCurrentZnode() throws Exception {
        assertThat(pipe("""
                        create /app one
                        cd app
                        create x two
                        get x
                        get ../app/
                        cd none
                        pwd
                        cd
                        pwd
                        """))
                .satisfies(outcome -> assertThat(outcome.out()).isEqualTo("two\none\n/app\n/\n"))
                .satisfies(outcome -> assertThat(outcome.err()).contains("There is no znode /app/none."));
    }

    @Test
    void anExpiredSessionIsReplacedWithItsIdentities() throws Exception {
        sessionTimeout = Duration.ofSeconds(1);
        BlockingQueue<String> notices = new LinkedBlockingQueue<>();
        try (ShellSession shell = session(nowhere(), nowhere())) {
            shell.printEventsWith(notices::add);
            shell.authenticateAs("me:sesame");
            shell.client();
            server.stop();
            assertThat(notices.take()).isEqualTo("Connection lost. Reconnecting ...");
            assertThat(notices.take()).startsWith("Session expired");
            assertThat(shell.state()).isEqualTo(ConnectionState.EXPIRED);
            sessionTimeout = Duration.ofSeconds(10);
            server.start();
            assertThat(shell.await(shell.client().whoAmI()))
                    .anyMatch(identity -> identity.id().equals("me"));
        }
    }

    @Test
    void aConnectionThatReturnsIsNews() throws Exception {
        BlockingQueue<String> notices = new LinkedBlockingQueue<>();
        try (ShellSession shell = session(nowhere(), nowhere())) {
            shell.printEventsWith(notices::add);
            shell.client();
            server.cutConnections();
            assertThat(notices.take()).isEqualTo("Connection lost. Reconnecting ...");
            assertThat(notices.take()).isEqualTo("Connected to " + server.address() + ".");
        }
    }

    @Test
    void aFailedConnectKeepsTheSession() throws Exception {
        try (Socket port = ThreeServers.closedPort()) {
            Outcome outcome = pipe("""
                    create -e /e mine
                    connect 127.0.0.1:%d
                    get /e
                    close
                    get /e
                    """.formatted(port.getLocalPort()));
            assertThat(outcome.out()).isEqualTo("mine\n");
            assertThat(outcome.err()).contains("Connection refused").endsWith("`connect` opens one.\n");
        }
    }

    @Test
    void completionOffersTheCommonBeginningOfManyChildren() throws Exception {
        try (ShellSession shell = session(nowhere(), nowhere())) {
            shell.await(shell.client().create("/lock", null, Acl.OPEN, CreateMode.PERSISTENT, 0));
            shell.await(shell.client().create("/log", null, Acl.OPEN, CreateMode.PERSISTENT, 0));
            List<CompletableFuture<?>> creates = new ArrayList<>();
            for (int i = 0; i < 120; i++) {
                creates.add(shell.client().create("/lock/n-" + (1000 + i), null, Acl.OPEN, CreateMode.PERSISTENT, 0));
            }
            for (CompletableFuture<?> create : creates) {
                shell.await(create);
            }
            assertThat(completed(shell, "lo")).containsExactly("lock/", "log");
            assertThat(completed(shell, "/lock/")).hasSize(100).contains("/lock/n-1");
            assertThat(completed(shell, "/none/x")).isEmpty();
        }
    }

    @Test
    void wordsAreCompletedAsPathsWhereTheSyntaxHasThem() {
        Command set = command("path data [-s] [-v version]", new Flag("v", "version", ""));
        assertThat(WordCompleter.isPath(set, List.of())).isTrue();
        assertThat(WordCompleter.isPath(set, List.of("-v"))).isFalse();
        assertThat(WordCompleter.isPath(set, List.of("-v", "3"))).isTrue();
        assertThat(WordCompleter.isPath(set, List.of("/a"))).isFalse();
        assertThat(WordCompleter.isPath(command("-n|-b val path"), List.of("-n")))
                .isTrue();
        assertThat(WordCompleter.isPath(command("[-w] path..."), List.of("/a", "/b")))
                .isTrue();
        assertThat(WordCompleter.isPath(command("host:port"), List.of())).isFalse();
    }

    private static Command command(String syntax, Flag... flags) {
        return Command.named("any", syntax).flags(List.of(flags)).does("", (ignored, shell) -> {});
    }

    private static List<String> completed(ShellSession shell, String word) {
        return new PathCandidates(shell, 60_000)
                .of(word).stream().map(Candidate::value).toList();
    }
}
