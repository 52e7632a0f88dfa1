package io.quorate.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Programs;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.harness.Command;
import io.quorate.harness.Command.Outcome;
import io.quorate.harness.Eventually;
import io.quorate.harness.FourLetterWord;
import io.quorate.harness.Ports;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The `quorate` command without a terminal, as a service or another program runs it.
final class QuorateCommandTest {
    @RegisterExtension
    final Testbed testbed = new Testbed();

    /// `up` derives all its ports from the first one.
    private static int freePorts(int servers) {
        return Ports.reserve(IntStream.range(0, servers)
                .boxed()
                .flatMap(server -> Stream.of(server, server + 700, server + 1700, server + 5900))
                .toList());
    }

    private static String connectString(int port, int servers) {
        return IntStream.range(port, port + servers)
                .mapToObj(one -> "127.0.0.1:" + one)
                .collect(Collectors.joining(","));
    }

    private Process up(int port, String... arguments) throws Exception {
        return testbed.script("quorate", "up", "--data", data(), "--port", port, arguments)
                .startWithLog(log());
    }

    private String data() {
        return testbed.directory().resolve("data of up").toString();
    }

    private Path log() {
        return testbed.directory().resolve("up.log");
    }

    private void awaitOutput(String sentence) {
        Eventually.holds("up says: " + sentence, () -> Files.readString(log()).contains(sentence));
    }

    /// TERM to `up` ends its servers as well.
    private static void stop(Process up) throws Exception {
        List<ProcessHandle> servers = up.descendants().toList();
        assertThat(servers).isNotEmpty();
        up.destroy();
        assertThat(up.waitFor(30, TimeUnit.SECONDS)).isTrue();
        Eventually.holds("no server is left", () -> servers.stream().noneMatch(ProcessHandle::isAlive));
    }

    @Test
    void upStartsAnEnsembleThatStatusShowsAndShellUses() throws Exception {
        int port = freePorts(3);
        String servers = connectString(port, 3);
        Process up = up(port, "--servers", "3");
        awaitOutput("Clients are served.");
        Eventually.passes("status shows one leader and two followers", () -> {
            String table = testbed.quorate("status", "--server", servers).succeeded();
            assertThat(table.split("LEADING", -1)).hasSize(2);
            assertThat(table.split("FOLLOWING", -1)).hasSize(3);
        });
        assertThat(testbed.quorate("top", "--server", servers, "-n", "2", "-d", "1")
                        .succeeded()
                        .split("requests/s", -1))
                .hasSize(3);
        Outcome second = testbed.quorate("up", "--data", data());
        assertThat(second.exitCode()).isEqualTo(1);
        assertThat(second.err()).contains("is already up");
        assertThat(Files.readString(log())).contains("Console: http://127.0.0.1:" + (port + 5900) + "/console/\n");
        leaderChangesAndAClientStays(port);
        anExampleGetsItsLock(servers);
        String _ = testbed.quorate("shell", "--server", servers, "create", "/kept", "over-a-restart")
                .succeeded();
        stop(up);
        assertThat(testbed.quorate("status", "--server", servers).exitCode()).isEqualTo(1);

        Files.delete(log());
        Process again = up(port);
        awaitOutput("Clients are served.");
        assertThat(testbed.quorate("shell", "--server", servers, "get", "/kept").succeeded())
                .contains("over-a-restart");
        stop(again);
    }

    /// One address is enough: the command finds the other servers and an admin port.
    private void leaderChangesAndAClientStays(int port) throws Exception {
        String first = "127.0.0.1:" + port;
        var client = new ZooKeeper(first, 30_000, _ -> {});
        try {
            assertThat(client.exists("/", false)).isNotNull();
            int next = FourLetterWord.ask(port + 1, "srvr").contains("Mode: leader") ? 3 : 2;
            Eventually.passes(
                    "the leader changes",
                    () -> assertThat(testbed.quorate("leader", next, "--server", first)
                                    .succeeded())
                            .startsWith("Server " + next + " is the leader "));
            awaitOutput(" handed over, as it was asked to.");
            awaitOutput("=> Server 1 kept its ");
        } finally {
            client.close();
        }
    }

    private void anExampleGetsItsLock(String servers) {
        Command example =
                Programs.inPython(Archive.CHECKOUT.resolve("examples/lock.py").toString(), servers);
        assertThat(example.withInput("").in(testbed.directory()).run().succeeded())
                .contains("Acquired the lock");
    }

    /// With `AOTMode=on`, the JVM exits if it cannot use the cache.
    @Test
    void serversUseTheAotCache() throws Exception {
        Process server = testbed.script("quorate", "server", Integer.toString(freePorts(1)), data())
                .with("SERVER_JVMFLAGS", "-XX:AOTMode=on")
                .onTestJdk()
                .startWithLog(log());
        awaitOutput("Started in ");
        server.destroy();
        assertThat(server.waitFor(30, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void aPortInUseStopsUpBeforeAnythingIsWritten() throws Exception {
        int port = freePorts(3);
        try (var taken = new ServerSocket(port + 1_702, 1, InetAddress.getLoopbackAddress())) {
            Outcome up = testbed.quorate("up", "--data", data(), "--port", port);
            assertThat(up.exitCode()).isEqualTo(1);
            assertThat(up.err()).startsWith("Port " + taken.getLocalPort() + " is in use on 127.0.0.1");
            assertThat(Path.of(data())).doesNotExist();
        }
    }

    @Test
    void upOneByOneExplainsTheElection() throws Exception {
        Process up = up(freePorts(3), "--servers", "3", "--one-by-one");
        awaitOutput("Server 1 votes for itself and nobody answers.");
        awaitOutput("server 2 is LEADING, the others are FOLLOWING, and clients are served.");
        awaitOutput("Server 3 has a larger id than server 2, but a majority has already chosen");
        stop(up);
    }

    @Test
    @Tag("long")
    void upOneByOneExplainsTheElectionAmongFive() throws Exception {
        Process up = up(freePorts(5), "--servers", "5", "--one-by-one");
        awaitOutput("Server 1 votes for itself and nobody answers.");
        awaitOutput("Servers 1 and 2 have exchanged votes.");
        awaitOutput("server 3 is LEADING, the others are FOLLOWING, and clients are served.");
        awaitOutput(
                "Server 4 has a larger id than server 3, but a majority has already chosen: it hears who leads, and follows.");
        awaitOutput("Server 5 has a larger id than server 3");
        stop(up);
    }
}
