package io.quorate.runtime.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.harness.Eventually;
import io.quorate.harness.Ports;
import io.quorate.model.ServerId;
import io.quorate.replica.Status;
import io.quorate.runtime.Server;
import io.quorate.runtime.configuration.InvalidConfigException;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.runtime.configuration.TestConfigs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Servers that are only started and stopped, as by a StatefulSet. They are hardened and have no super user.
@Timeout(240)
final class MemberLifecycleTest {
    private static final String SETTINGS = """
            tickTime=2000
            initLimit=30
            syncLimit=30
            leaderTimeoutMillis=0
            forceSync=no
            preAllocSize=64
            admin.enableServer=false
            hardened=true
            reconfigEnabled=true
            permanentServers=1,2,3
            stopKeepsQuorum=true
            """;

    @TempDir
    Path directory;

    private final List<String> lines = IntStream.rangeClosed(1, 5)
            .mapToObj(id -> "server.%d=127.0.0.1:%d:%d;127.0.0.1:%d\n"
                    .formatted(id, Ports.reserve(), Ports.reserve(), Ports.reserve()))
            .toList();
    private final Map<Integer, Server> running = new TreeMap<>();
    private final List<Thread> stops = new ArrayList<>();
    private final List<Integer> exitCodes = new CopyOnWriteArrayList<>();

    private ServerConfig config(int id, int listed, String more) throws IOException, InvalidConfigException {
        Path home = directory.resolve("server" + id);
        Path members = Files.createDirectories(home.resolve("members"));
        Files.writeString(home.resolve("myid"), Integer.toString(id));
        String text = SETTINGS + "reconfigDirectory=" + members + "\n" + String.join("", lines.subList(0, listed));
        return TestConfigs.read(home, text + more, new Properties());
    }

    private void start(int listed, String more, int... ids) throws IOException, InvalidConfigException {
        for (int id : ids) {
            running.put(id, Server.start(config(id, listed, more), exitCodes::add));
        }
    }

    private Thread askToStop(int id) {
        stops.add(Thread.ofPlatform().start(Objects.requireNonNull(running.remove(id))::close));
        return stops.getLast();
    }

    private void awaitStops() throws InterruptedException {
        for (Thread stop : stops) {
            stop.join();
        }
    }

    /// Waits until all running servers serve, and agree on the voters.
    private void awaitVoters(int... ids) {
        List<ServerId> voters = Arrays.stream(ids).mapToObj(ServerId::new).toList();
        Eventually.passes("the voters are " + voters, () -> {
            for (Server server : running.values()) {
                Status status = server.status();
                assertThat(status.serving()).isTrue();
                assertThat(status.config().voterIds()).isEqualTo(voters);
                assertThat(status.inSync()).hasSize(running.size());
            }
        });
    }

    /// Also shows that a whole ensemble can stop.
    @AfterEach
    void stopAll() throws InterruptedException {
        List.copyOf(running.keySet()).forEach(this::askToStop);
        awaitStops();
        assertThat(exitCodes).isEmpty();
    }

    @Test
    void aServerThatTheQuorumNeedsServesUntilTheMissingOneIsBack() throws Exception {
        start(3, "", 1, 2, 3);
        awaitVoters(1, 2, 3);
        askToStop(1).join();
        awaitVoters(1, 2, 3);

        Thread stop = askToStop(3);
        Eventually.stays("it keeps running", Duration.ofSeconds(1), stop::isAlive);

        start(3, "", 1);
        stop.join();
        awaitVoters(1, 2, 3);
    }

    @Test
    void temporaryVotersJoinLeaveWhileAServerIsDownAndReturnWithTheirOldData() throws Exception {
        start(3, "", 1, 2, 3);
        awaitVoters(1, 2, 3);
        start(5, "", 4, 5);
        awaitVoters(1, 2, 3, 4, 5);

        askToStop(1).join();
        askToStop(4);
        askToStop(5);
        awaitStops();
        awaitVoters(1, 2, 3);

        start(5, "", 4, 5, 1);
        awaitVoters(1, 2, 3, 4, 5);
    }

    /// The advertised name does not resolve, so a server that tried to listen on it would fail.
    @Test
    void listedObserversJoinInTheirRoleAndAllPublishTheirHost() throws Exception {
        String host = "advertisedClientHost=zk.invalid\n";
        String observers = host + (lines.get(3) + lines.get(4)).replace(";", ":observer;");
        start(3, host, 1, 2, 3);
        start(3, observers + "joinAs=participant", 4);
        start(3, observers + "joinAs=observer", 5);
        awaitAdvertised(4, 5);
        assertThat(config(1, 3, host).clients().host()).isNull();

        askToStop(5).join();
        awaitAdvertised(4, 4);
        start(3, observers + "joinAs=observer", 5);
        awaitAdvertised(4, 5);
    }

    @Test
    void clientAddressesAreRemovedTogetherAndAServerWithoutOneJoins() throws Exception {
        start(3, "", 1, 2);
        start(3, "advertisedClientHost=none\n" + clientPort(3), 3);
        Eventually.passes("no member has a client address", () -> {
            for (Server server : running.values()) {
                assertThat(server.status().config().text()).doesNotContain(";");
            }
        });

        start(3, lines.get(3).replaceFirst(";.*", "") + clientPort(4), 4);

        awaitVoters(1, 2, 3, 4);
        assertThat(Objects.requireNonNull(running.get(1)).status().config().text())
                .doesNotContain(";");
    }

    private String clientPort(int id) {
        return lines.get(id - 1).replaceFirst(".*:", "clientPort=");
    }

    private void awaitAdvertised(int voters, int members) {
        Eventually.passes("all members are advertised", () -> {
            for (Server server : running.values()) {
                Status status = server.status();
                assertThat(status.serving()).isTrue();
                assertThat(status.voters()).isEqualTo(voters);
                assertThat(status.config().members().values())
                        .hasSize(members)
                        .allMatch(member -> member.specification().contains(";zk.invalid:"));
            }
        });
    }

    @Test
    @Tag("long")
    void theLeaderRemovesTemporaryVotersThatStayAway() throws Exception {
        start(5, "tickTime=500\ninitLimit=8\n", 1, 2, 3);
        awaitVoters(1, 2, 3);
        start(5, "", 5);
        awaitVoters(1, 2, 3, 5);
    }

    @Test
    void invalidSettingsAreRejected() {
        for (String ids : List.of("1,2,x", "1,2,4", "1")) {
            assertThatThrownBy(() -> config(1, 3, "permanentServers=" + ids))
                    .hasMessageContaining("two or more participants");
        }
        assertThatThrownBy(() -> config(1, 3, "reconfigDirectory=")).hasMessageContaining("a reconfigDirectory");
        assertThatThrownBy(() -> config(1, 3, "joinAs=voter")).hasMessageContaining("joinAs");
        assertThatThrownBy(() -> config(1, 3, "advertisedClientHost=h:1")).hasMessageContaining("without a port");
        assertThatThrownBy(() -> config(1, 3, "advertisedClientHost=none")).hasMessageContaining("needs clientPort");
    }
}
