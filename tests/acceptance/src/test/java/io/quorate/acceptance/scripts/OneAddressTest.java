package io.quorate.acceptance.scripts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Command;
import io.quorate.harness.Command.Outcome;
import io.quorate.harness.Eventually;
import io.quorate.harness.Ports;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/// Runs each command with each way of naming an ensemble. Only one follower is ever named. The short check gives each
/// command one of the ways.
final class OneAddressTest extends OnTestbed {
    /// @param expected a pattern for the output
    private record Row(String words, String expected) {}

    private static final String ALL_THREE = "(?s)(?=(.*follower){2}).*leader";

    private static final List<Row> COMMANDS = List.of(
            new Row("shell ls /", "zookeeper"),
            new Row("status --all", "(?s)(?=(.*FOLLOWING){2}).*LEADING"),
            new Row("members --json", ALL_THREE),
            new Row("top --count 1 --json", ALL_THREE),
            new Row("doctor --json", ALL_THREE),
            new Row("leader --json", "\"leader_id\":[123],"),
            new Row("status --can-stop 1 --wait 30 --json", "\"in_sync\":\\[1,2,3]"),
            new Row("clients --json", "(?s)(.*\"reports\"){3}"),
            new Row("rebalance --json", "\"balanced\":true"),
            new Row("migrate --check --json", "\"remaining\":\\[]"),
            new Row("backup --json backup", "\"zxid\":\"0x"),
            new Row("undelete /deleted --dry-run --json", "\"create\":\\[\\{\"path\":\"/deleted\""),
            new Row("lock /lock -- echo alone", "alone"));

    /// Completes a command, of which it gets the name and the further words.
    private record Way(String name, BiFunction<String, List<String>, Command> command) {}

    private Way byOption(String option, Object value) {
        return new Way(option, (name, words) -> testbed.script("quorate", name, option, value, words));
    }

    private Way byVariable(String variable, Object value) {
        return new Way(
                variable,
                (name, words) -> testbed.script("quorate", name, words).with(variable, value.toString()));
    }

    private static Executable check(Row row, Way way) {
        return () -> {
            List<String> words = List.of(row.words().split(" ", -1));
            Outcome outcome = way.command()
                    .apply(words.getFirst(), words.subList(1, words.size()))
                    .run();
            assertThat(outcome.out())
                    .as("%s by %s: %s", row.words(), way.name(), outcome)
                    .containsPattern(row.expected());
            // These two object to the settings of tests.
            assertThat(outcome.exitCode() == 0 || row.words().matches("(doctor|migrate) .*"))
                    .as("%s by %s: %s", row.words(), way.name(), outcome)
                    .isTrue();
        };
    }

    private static void deleteAZnode(String address) throws Exception {
        try (StockClient client = StockClient.connect(address, StockClient.SESSION_TIMEOUT_MILLIS)) {
            client.zk().delete(client.create("/deleted"), -1);
        }
    }

    /// As in the tutorial, the `server.N` lines have no client ports, and only the default words are allowed.
    @Test
    @Tag("long")
    void everyCommandFindsTheEnsembleInEveryWay() throws Exception {
        Ensemble ensemble = testbed.ensemble(
                        3,
                        Flavor.QUORATE,
                        Map.of(
                                "admin.enableServer",
                                "true",
                                "4lw.commands.whitelist",
                                "srvr",
                                "leaderTimeoutMillis",
                                "8000"))
                .asProcesses();
        for (Member member : ensemble.members()) {
            Files.writeString(
                    member.config(), Files.readString(member.config()).replaceAll("(?m)^(server\\..*);.*", "$1"));
        }
        ensemble.start();
        Member follower = ensemble.followers().getFirst();
        deleteAZnode(follower.address());
        List<Way> ways = List.of(
                byOption("--server", follower.address()),
                byOption("-s", follower.address()),
                byOption("--config", follower.config()),
                byVariable("QUORATE_SERVER", follower.address()),
                byVariable("ZOOCFGDIR", follower.directory()));

        List<Executable> checks = new ArrayList<>();
        for (int i = 0; i < COMMANDS.size(); i++) {
            for (Way way : Boolean.getBoolean("tests.long") ? ways : List.of(ways.get(i % ways.size()))) {
                checks.add(check(COMMANDS.get(i), way));
            }
        }
        assertAll(checks);

        follower.stop();
        assertAll(check(COMMANDS.getFirst(), ways.getLast()), check(COMMANDS.getLast(), ways.getLast()));
    }

    @Test
    @Tag("long")
    void everyCommandFindsTheRunningUp() throws Exception {
        // Its own copy, as other tests run `up` from the shared one.
        Path home = Archive.unpackInto(testbed.directory().resolve("unpacked"));
        var way = new Way(
                "up",
                (name, words) -> Flavor.withTestJvmFlags(Command.of(Stream.concat(
                                        Stream.of(home.resolve("bin/quorate").toString(), name), words.stream())
                                .toList()))
                        .in(testbed.directory()));
        int port = Ports.reserveForUp(3);
        testbed.start(way.command()
                        .apply("up", List.of("--port", Integer.toString(port)))
                        .with("JVMFLAGS", "-Dzookeeper.leaderTimeoutMillis=8000"))
                .awaitOutput("Console: ");
        Eventually.passes("all serve", () -> assertAll(check(COMMANDS.get(1), way)));
        deleteAZnode("127.0.0.1:" + port);

        assertAll(COMMANDS.stream().map(row -> check(row, way)));
    }

    /// For these commands, `localhost` is a loopback address that only this test uses, so its port 2181 is free.
    @Test
    @Tag("long")
    void theInstallationsServerComesBeforeAnotherAtTheDefaultAddress() throws Exception {
        Member own = testbed.standalone(Flavor.QUORATE, Map.of());
        String localhost = "127.21.%d.%d".formatted(own.clientPort() >> 8, own.clientPort() & 0xff);
        Path hosts = Files.writeString(testbed.directory().resolve("hosts"), localhost + " localhost\n");
        Path conf = Files.createDirectory(testbed.directory().resolve("conf"));
        Files.writeString(
                conf.resolve("zoo.cfg"),
                "dataDir=%s\nclientPortAddress=127.0.0.1\nclientPort=%d\n"
                        .formatted(own.dataDirectory(), own.clientPort()));
        Files.writeString(conf.resolve("java.env"), "QUORATE_AUTH='operator: grün $ '\n");
        var way = new Way(
                "installation",
                (name, words) -> testbed.script("quorate", name, words)
                        .with("ZOOCFGDIR", conf.toString())
                        .with("CLIENT_JVMFLAGS", "-Djdk.net.hosts.file=" + hosts));

        try (ServerSocketChannel other = ServerSocketChannel.open().bind(new InetSocketAddress(localhost, 2181))) {
            other.configureBlocking(false);
            assertAll(
                    check(new Row("shell create /a x auth::ra", ""), way),
                    check(new Row("lock --no-wait /lock -- echo alone", "alone"), way));
            Files.writeString(conf.resolve("zoo.cfg"), "dataDir=" + own.dataDirectory() + "\n");
            assertThat(way.command().apply("shell", List.of("ls")).run().err()).contains("it names no client port");
            assertThat(way.command().apply("doctor", List.of()).run().out()).contains("clientPort is not set");
            assertThat(other.accept()).as("a connection to the default address").isNull();
        }
        try (StockClient client = StockClient.connect(own.address(), StockClient.SESSION_TIMEOUT_MILLIS)) {
            client.zk().addAuthInfo("digest", "operator: grün $ ".getBytes(StandardCharsets.UTF_8));
            assertThat(client.zk().getData("/a", false, null)).asString().isEqualTo("x");
        }
    }

    @Test
    void theHelpLeadsToTheRightCommand() {
        assertThat(testbed.quorate("help").succeeded())
                .containsSubsequence("Inspect:", "quorate status", "Protect data:", "quorate undelete");
        Outcome misplaced = testbed.quorate("ls", "/");
        assertThat(misplaced.err()).contains("quorate shell ls /");
        assertThat(misplaced.exitCode()).isEqualTo(2);
        assertThat(testbed.quorate("shell", "--version").succeeded()).containsPattern("\\d+\\.\\d+\\.\\d+");
    }
}
