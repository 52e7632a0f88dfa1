package io.quorate.acceptance.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Background;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.Programs;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Command;
import io.quorate.harness.Command.Outcome;
import io.quorate.harness.Eventually;
import io.quorate.harness.FourLetterWord;
import io.quorate.harness.Ports;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The `quorate` command without a terminal, as a service or another program runs it.
final class QuorateCommandTest extends OnTestbed {
    private static String connectString(int port, int servers) {
        return IntStream.range(port, port + servers)
                .mapToObj(one -> "127.0.0.1:" + one)
                .collect(Collectors.joining(","));
    }

    /// The tests name the leader. With the default timeout, a stall of a second would rightly replace it.
    private Background up(int port, String... arguments) throws Exception {
        return testbed.start(testbed.script("quorate", "up", "--data", data(), "--port", port, arguments)
                .with("JVMFLAGS", "-Dzookeeper.leaderTimeoutMillis=8000"));
    }

    private String data() {
        return testbed.directory().resolve("data of up").toString();
    }

    /// TERM to `up` ends its servers as well.
    private static void stop(Background up) throws Exception {
        List<ProcessHandle> servers = up.process().descendants().toList();
        assertThat(servers).isNotEmpty();
        up.stop();
        Eventually.holds("no server is left", () -> servers.stream().noneMatch(ProcessHandle::isAlive));
    }

    @Test
    void upStartsAnEnsembleThatStatusShowsAndShellUses() throws Exception {
        int port = Ports.reserveForUp(3);
        String servers = connectString(port, 3);
        Background up = up(port, "--servers", "3", "--one-by-one");
        up.awaitOutput("Server 1 votes for itself and nobody answers.");
        up.awaitOutput("server 2 is LEADING, the others are FOLLOWING, and clients are served.");
        up.awaitOutput("Server 3 has a larger id than server 2, but a majority has already chosen");
        up.awaitOutput("Console: http://127.0.0.1:" + (port + 5900) + "/console/?token=");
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

        leaderChangesAndAClientStays(up, port);
        anExampleGetsItsLock(servers);
        String _ = testbed.quorate("shell", "--server", servers, "create", "/kept", "over-a-restart")
                .succeeded();
        stop(up);
        assertThat(testbed.quorate("status", "--server", servers).exitCode()).isEqualTo(1);

        Background again = up(port);
        again.awaitOutput("Clients are served.");
        assertThat(testbed.quorate("shell", "--server", servers, "get", "/kept").succeeded())
                .contains("over-a-restart");
        stop(again);
    }

    /// One address is enough: the command finds the other servers and an admin port.
    private void leaderChangesAndAClientStays(Background up, int port) throws Exception {
        String first = "127.0.0.1:" + port;
        try (StockClient client = StockClient.connect(first, StockClient.SESSION_TIMEOUT_MILLIS)) {
            assertThat(client.zk().exists("/", false)).isNotNull();
            int next = FourLetterWord.ask(port + 1, "srvr").contains("Mode: leader") ? 3 : 2;
            Eventually.passes(
                    "the leader changes",
                    () -> assertThat(testbed.quorate("leader", next, "--server", first)
                                    .succeeded())
                            .startsWith("Server " + next + " is the leader "));
            up.awaitOutput(" handed over, as it was asked to.");
            up.awaitOutput("=> Server 1 kept its ");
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
        testbed.start(testbed.script("quorate", "server", Ports.reserve(), data())
                        .with("SERVER_JVMFLAGS", "-XX:AOTMode=on")
                        .onTestJdk())
                .awaitOutput("Started in ");
    }

    @Test
    void aPortInUseStopsUpBeforeAnythingIsWritten() throws Exception {
        int port = Ports.reserveForUp(3);
        try (var taken = new ServerSocket(port + 1_702, 1, InetAddress.getLoopbackAddress())) {
            Outcome up = testbed.quorate("up", "--data", data(), "--port", port);
            assertThat(up.exitCode()).isEqualTo(1);
            assertThat(up.err()).startsWith("Port " + taken.getLocalPort() + " is in use on 127.0.0.1");
            assertThat(Path.of(data())).doesNotExist();
        }
    }

    @Test
    @Tag("long")
    void upOneByOneExplainsTheElectionAmongFive() throws Exception {
        Background up = up(Ports.reserveForUp(5), "--servers", "5", "--one-by-one");
        up.awaitOutput("Server 1 votes for itself and nobody answers.");
        up.awaitOutput("Servers 1 and 2 have exchanged votes.");
        up.awaitOutput("server 3 is LEADING, the others are FOLLOWING, and clients are served.");
        up.awaitOutput(
                "Server 4 has a larger id than server 3, but a majority has already chosen: it hears who leads, and follows.");
        up.awaitOutput("Server 5 has a larger id than server 3");
        stop(up);
    }
}
