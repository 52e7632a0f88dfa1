package io.quorate.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.client.Client;
import io.quorate.client.ClientSettings;
import io.quorate.client.ConnectString;
import io.quorate.client.RequestException;
import io.quorate.command.AtApacheServer;
import io.quorate.command.ThreeServers;
import io.quorate.shell.commands.Commands;
import io.quorate.shell.commands.EnsembleCommands;
import io.quorate.shell.session.Command;
import io.quorate.shell.session.ShellSession;
import io.quorate.shell.session.ShellStyle;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/// What our shell does of its own, at Apache's server.
final class ShellTest extends AtApacheServer {
    /// Types `lines` at the prompt of a new shell.
    private Outcome type(String lines) throws IOException, InterruptedException {
        return Outcome.ofLines(lines, (out, err) -> {
            ShellSession shell = new ShellSession(ShellStyle.ZOOKEEPER, ClientSettings::of, out, err);
            shell.connect(server.address());
            shell.client().awaitConnected(10_000);
            return shell;
        });
    }

    @Test
    void eventsOfACommandAreShownBeforeItsOutput() throws Exception {
        Outcome outcome = Outcome.at(server.address(), List.of("ls", "/"));
        assertThat(outcome.out()).isEqualTo("""
                Connecting to %s

                WATCHER::

                WatchedEvent state:SyncConnected type:None path:null zxid: -1
                [zookeeper]
                """.formatted(server.address()));
        assertThat(outcome.err()).isEmpty();
        assertThat(outcome.exitCode()).isZero();
    }

    @Test
    void aPipeGetsTheAnswersWithoutPrompts() throws Exception {
        Outcome outcome = type("""
                printwatches off

                create /i "a b  c"
                get /i
                create /j '{"x": 1}'
                get /j
                set /j "no end
                close
                get /j
                """);
        assertThat(afterGreeting(outcome)).isEqualTo("""
                a b  c
                {"x": 1}
                Not connected
                """);
        assertThat(outcome.err()).isEqualTo("""
                Created /i
                Created /j
                Quote without an end: "no end
                """);
        assertThat(outcome.exitCode()).isEqualTo(1);
    }

    @Test
    void thePromptShowsServersStateAndTheNumberOfTheCommand() throws Exception {
        PrintStream nowhere = new PrintStream(new ByteArrayOutputStream(), true, UTF_8);
        try (ShellSession shell = new ShellSession(ShellStyle.ZOOKEEPER, ClientSettings::of, nowhere, nowhere)) {
            shell.connect(server.address());
            PromptText prompt = new PromptText(shell, false);
            assertThat(Commands.type("ls /", shell)).isZero();
            assertThat(prompt.text()).isEqualTo("[zk: " + server.address() + "(CONNECTED) 1] ");
            assertThat(Commands.type("close", shell)).isZero();
            assertThat(prompt.text()).isEqualTo("[zk: " + server.address() + "(CLOSED) 2] ");
        }
    }

    /// The news of the connection come from a thread of their own: before the first answer, or behind it.
    private static String afterGreeting(Outcome outcome) {
        String connected = """

                WATCHER::

                WatchedEvent state:SyncConnected type:None path:null zxid: -1
                """;
        return outcome.out().replace(connected, "");
    }

    @Test
    void historyIsShownAndRepeated() throws Exception {
        Outcome outcome = type("""
                printwatches off
                ls /
                redo 1
                history
                redo 1
                redo 99
                redo 5
                redo x
                """);
        assertThat(afterGreeting(outcome)).isEqualTo("""
                [zookeeper]
                [zookeeper]
                0 - printwatches off
                1 - ls /
                2 - ls /
                3 - history
                [zookeeper]
                """);
        assertThat(outcome.err()).isEqualTo("""
                Command index out of range
                No redoing redos
                Command index out of range
                """);
    }

    @Test
    void quitLeavesWithTheCodeOfTheCommandBefore() throws Exception {
        assertThat(type("ls /none\nquit\nls /\n").exitCode()).isEqualTo(1);
        assertThat(type("ls /none\nls /\nexit\nls /none\n").exitCode()).isZero();
        assertThat(type("nope\n").exitCode()).isEqualTo(127);
    }

    @Test
    void connectMovesToOtherServersAndBelowAChroot() throws Exception {
        assertThat(Outcome.at(server.address(), List.of("create", "/app")).exitCode())
                .isZero();
        Outcome outcome = type("""
                printwatches off
                connect %s/app
                create /x data
                setquota -n 10 /x
                listquota /x
                config
                ls -R /
                connect nowhere:port
                """.formatted(server.address()));
        assertThat(afterGreeting(outcome)).isEqualTo("""
                Output quota for /x count=10,bytes=-1=;byteHardLimit=-1;countHardLimit=-1
                Output stat for /x count=1,bytes=4

                /
                /x
                """);
        assertThat(outcome.err()).isEqualTo("""
                Created /x
                absolute path is /zookeeper/quota/app/x/zookeeper_limits
                server address 'nowhere:port' has port 'port'; expected a number from 1 to 65535
                """);
    }

    @Test
    void watchesAreShownWithTheirZxidUnlessSwitchedOff() throws Exception {
        Outcome outcome = type("""
                create /w
                addWatch /w
                set /w x
                printwatches
                printwatches off
                set /w y
                removewatches /w
                """);
        assertThat(outcome.out())
                .contains("\nWATCHER::\n\nWatchedEvent state:SyncConnected type:NodeDataChanged path:/w zxid: 3\n")
                .contains("printwatches is on\n")
                .doesNotContain("zxid: 4")
                .doesNotContain("Removed");
    }

    @Test
    void silentServersAreNamed() throws Exception {
        try (Socket closed = ThreeServers.closedPort()) {
            String dead = "127.0.0.1:" + closed.getLocalPort();
            assertThat(Outcome.at(dead, List.of("ls", "/")))
                    .isEqualTo(new Outcome(
                            "Connecting to " + dead + "\n",
                            "KeeperErrorCode = ConnectionLoss for / (" + dead + ": Connection refused)\n",
                            1));
            // On a busy machine, the first attempt may not have ended when the time is over.
            String timedOut = "No server answered within 300 ms: ";
            assertThat(Outcome.of("-server", dead, "-timeout", "300", "-waitforconnection", "ls", "/"))
                    .isIn(
                            new Outcome("Connecting to " + dead + "\n", timedOut + dead + ": Connection refused\n", 1),
                            new Outcome("Connecting to " + dead + "\n", timedOut + "\n", 1));
        }
    }

    @Test
    void aWaitThatTimesOutNamesTheServersThatHaveRefused() throws Exception {
        try (Socket closed = ThreeServers.closedPort()) {
            String dead = "127.0.0.1:" + closed.getLocalPort();
            var err = new ByteArrayOutputStream();
            try (Client client = Client.open(ClientSettings.of(ConnectString.parse(dead)), ignored -> {})) {
                // A request fails only after an attempt has ended.
                assertThatThrownBy(() -> Client.await(client.exists("/", false)))
                        .isInstanceOf(RequestException.class);
                assertThat(ShellMain.connected(client, 1, new PrintStream(err, true, UTF_8)))
                        .isFalse();
            }
            assertThat(err.toString(UTF_8))
                    .isEqualTo("No server answered within 1 ms: " + dead + ": Connection refused\n");
        }
    }

    @Test
    void waitsForAServerThatIsStillStarting() throws Exception {
        String at = server.address();
        server.stop();
        Thread later = Thread.ofVirtual().start(server::start);
        Outcome outcome = Outcome.of("-server", at, "-waitforconnection", "ls", "/");
        later.join();
        assertThat(outcome.out()).endsWith("[zookeeper]\n");
    }

    @Test
    void anUnknownOptionIsIgnoredWithAWarning() throws Exception {
        Outcome outcome = Outcome.at(server.address(), List.of("-nonsense", "-", "ls", "/"));
        assertThat(outcome.exitCode()).isZero();
        assertThat(outcome.out()).endsWith("[zookeeper]\n");
        assertThat(outcome.err()).contains("-nonsense is ignored");
    }

    @Test
    void wrongOptionsAndConfigurationsHaveCodesOfTheirOwn() throws Exception {
        assertThat(Outcome.of("-timeout", "soon").err()).contains("soon");
        assertThat(Outcome.of("-server", "a:b", "ls", "/").exitCode()).isEqualTo(1);
        Outcome missing =
                Outcome.of("-client-configuration", directory.resolve("none").toString(), "ls", "/");
        assertThat(missing.exitCode()).isEqualTo(2);
        Path file = Files.writeString(
                directory.resolve("client.properties"),
                "zookeeper.client.secure=true\nzookeeper.ssl.trustStore.location=/nowhere/trust.pem\n");
        Outcome unusable = Outcome.of("-client-configuration", file.toString(), "ls", "/");
        assertThat(unusable.exitCode()).isEqualTo(2);
        assertThat(unusable.err()).contains("zookeeper.ssl.trustStore.location", "/nowhere/trust.pem does not exist");
    }

    @Test
    void everyCommandIsExplained() throws Exception {
        Outcome help = Outcome.of("--help");
        assertThat(help.exitCode()).isZero();
        for (Command command : Commands.all(ShellStyle.ZOOKEEPER)) {
            assertThat(help.out()).containsPattern("(?m)^  " + command.name() + " +\\w");
            assertThat(command.meaning()).isNotBlank();
        }
        assertThat(Outcome.at(server.address(), List.of("help", "set")).out()).endsWith("""
                set path data [-s] [-v version] [-b]
                    change the data of a znode
                    -s            show the new stat
                    -v version    only if the znode has this version
                    -b            the data are base64
                """);
    }

    @Test
    void subtreeIsDeletedInManySmallSteps() throws Exception {
        StringBuilder lines = new StringBuilder("create /t\n");
        for (int i = 0; i < 50; i++) {
            lines.append("create /t/%d\ncreate /t/%d/x\n".formatted(i, i));
        }
        assertThat(type(lines + "deleteall /t -b 3\n").exitCode()).isZero();
        assertThat(type(lines + "deleteall /t -b 0\n").exitCode()).isZero();
        assertThat(type(lines + "deleteall /t\n").exitCode()).isZero();
        assertThat(Outcome.at(server.address(), List.of("ls", "/")).out()).endsWith("[zookeeper]\n");
        Outcome refused = Outcome.at(server.address(), List.of("deleteall", "/zookeeper"));
        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.err()).startsWith("Failed to delete some node(s) in the subtree!");
    }

    @Test
    void setAclOfASubtreePassesByWhatIsNotItsOwn() throws Exception {
        Outcome outcome = type("""
                printwatches off
                create /t
                create /t/1 data digest:u:Jq7wMyA/w2Vd5WIDAKdu4OIIFEQ=:r
                create /t/2
                setAcl -R /t world:anyone:r
                getAcl /t/2
                """);
        assertThat(afterGreeting(outcome)).isEqualTo("""
                KeeperErrorCode = NoAuth for /t/1
                'world,'anyone
                : r
                """);
    }

    @Test
    void clientAddressesOfAConfigurationAreShownOnOneLine() {
        assertThat(EnsembleCommands.forClients("""
                server.1=a:2888:3888:participant;0.0.0.0:2181
                server.2=b:2888:3888:observer;b:2182
                server.3=c:2888:3888:participant
                server.4=d:2888:3888:participant;d:2184;d:2284
                server.5=e:2888:3888:participant;;e:2285
                version=100000003""")).isEqualTo("100000003 0.0.0.0:2181,b:2182,d:2184");
    }
}
