package io.quorate.acceptance.healing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Background;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.harness.Eventually;
import io.quorate.harness.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The files of `quorate init` have `firstElection=all`. Each server is a process.
@Tag("long")
@EnabledOnOs(OS.LINUX)
final class FirstElectionTest extends OnTestbed {
    private static final String WAITS = "The ensemble waits for all its voters";

    private final int offset = Ports.reserve(Stream.of(2181, 2888, 3888, 7000, 8080)
                    .map(port -> port - 8080)
                    .toList())
            - 8080;
    private final List<Background> servers = new ArrayList<>();

    @Test
    void aMajorityWithoutDisksWaitsForTheServerWithTheData() throws Exception {
        init(3);
        start(1, 2, 3);
        create(3, "/kept");
        for (Background server : servers) {
            server.process().destroyForcibly().waitFor();
        }
        servers.clear();
        for (int id = 1; id <= 2; id++) {
            Testbed.remove(home(id).resolve("data"));
            Files.writeString(Files.createDirectory(home(id).resolve("data")).resolve("myid"), id + "\n");
            // As `zkServer-initialize.sh` leaves a new disk.
            Files.createFile(home(id).resolve("data/initialize"));
        }

        start(1, 2);
        assertTheyWaitFor(3);
        start(3);

        assertServed("/kept", 1, 2, 3);
    }

    @Test
    void newServersWaitCalmlyAndLaterElectionsNeedOnlyAMajority() throws Exception {
        init(3);
        start(1);
        servers.getFirst().awaitOutput("Start the missing servers");
        start(2);
        assertTheyWaitFor(3);
        start(3);
        create(3, "/first");
        assertServed("/first", 1, 2);
        for (Background server : servers) {
            assertThat(server.output()).doesNotContain("lost their data", "lost its data", "are lost");
            server.close();
        }

        start(1, 2);
        assertServed("/first", 1, 2);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void anAddedHostJoins(int founders) throws Exception {
        init(founders);
        start(IntStream.rangeClosed(1, founders).toArray());
        create(1, "/first");
        int added = founders + 1;
        String _ = testbed.quorate("init", "--add-host", host(added)).succeeded();

        start(added);
        assertServed("/first", added);
        String operator = testbed.directory()
                .resolve("ensemble/operator/client.properties")
                .toString();
        String _ = testbed.quorate(
                        "members", "add", added, host(added), "-s", address(1), "--client-configuration", operator)
                .succeeded();

        create(added, "/second");
        assertServed("/second", 1);
    }

    private void init(int hosts) {
        List<String> names = IntStream.rangeClosed(1, hosts)
                .mapToObj(FirstElectionTest::host)
                .toList();
        String _ = testbed.quorate("init", "--port-offset", offset, names).succeeded();
    }

    private void start(int... ids) throws IOException {
        for (int id : ids) {
            servers.add(testbed.start(testbed.script("zkServer.sh", "start-foreground")
                    .with("ZOOCFGDIR", home(id).resolve("conf").toString())));
        }
    }

    private void assertTheyWaitFor(int missing) throws IOException {
        for (Background server : servers) {
            Eventually.holds("the server waits or serves", () -> server.output().contains(WAITS) || serves(1));
            assertThat(serves(1)).as("an empty tree is served").isFalse();
            assertThat(server.output()).contains("Start the missing voters (" + missing + ")");
        }
    }

    private boolean serves(int id) {
        return testbed.quorate("status", "-s", address(id)).exitCode() == 0;
    }

    private StockClient connect(int id) {
        Eventually.holds("server " + id + " serves", () -> serves(id));
        return StockClient.connect(address(id), StockClient.SESSION_TIMEOUT_MILLIS);
    }

    private void create(int id, String path) throws Exception {
        try (StockClient client = connect(id)) {
            client.create(path);
        }
    }

    private void assertServed(String path, int... ids) throws Exception {
        for (int id : ids) {
            try (StockClient client = connect(id)) {
                assertThat(client.zk().exists(path, false))
                        .as("%s on server %d", path, id)
                        .isNotNull();
            }
        }
    }

    private Path home(int id) {
        return testbed.directory().resolve("ensemble/hosts").resolve(host(id));
    }

    private String address(int id) {
        return host(id) + ":" + (2181 + offset);
    }

    private static String host(int id) {
        return "127.0.0.1" + id;
    }
}
