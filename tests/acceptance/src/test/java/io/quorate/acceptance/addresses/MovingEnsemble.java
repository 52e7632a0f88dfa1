package io.quorate.acceptance.addresses;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.TreeImage;
import io.quorate.acceptance.Workload;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.Stage;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Eventually;
import io.quorate.harness.FourLetterWord;
import io.quorate.harness.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.data.Stat;

/// Three servers whose addresses change while clients write. After each change all serve at their new addresses,
/// the old ports are closed, clients keep their sessions, and no acknowledged write is lost.
final class MovingEnsemble implements AutoCloseable {
    private static final Map<String, String> SETTINGS =
            Map.of("reconfigEnabled", "true", "standaloneEnabled", "false", "skipACL", "yes");

    private static final int SERVERS = 3;
    private static final int PROBE_MILLIS = 1000;
    private static final int SESSION_MILLIS = 60_000;

    private final Ensemble ensemble;
    private final Workload workload;
    private final String connectString;
    private List<Place> places;

    /// Client ports that are in the connect string but not in use.
    private final List<Integer> vacant = new ArrayList<>(
            IntStream.range(0, SERVERS).mapToObj(_ -> Ports.reserve()).toList());

    private final Set<Integer> former = new TreeSet<>();

    MovingEnsemble(Stage stage, List<Flavor> flavors) throws Exception {
        ensemble = stage.ensemble(flavors, SETTINGS).start();
        places = ensemble.members().stream()
                .map(member -> Place.of(member.specification("participant")))
                .toList();
        connectString = Stream.concat(places.stream().map(Place::clientPort), vacant.stream())
                .map(port -> "127.0.0.1:" + port)
                .collect(Collectors.joining(","));
        workload = new Workload(
                ensemble.connectString(), connectString, 2, new Workload.Habits(SESSION_MILLIS, Duration.ofMillis(5)));
    }

    void play(Change change) throws Exception {
        List<Place> wanted = change.of(new Situation(places, awaitLeader(), List.copyOf(vacant)));
        reconfigure(wanted);
        moved(wanted);
        awaitServing();
        workload.awaitProgress();
    }

    private void moved(List<Place> wanted) {
        places.forEach(place -> former.addAll(place.ports()));
        for (int i = 0; i < SERVERS; i++) {
            int port = places.get(i).clientPort();
            if (wanted.stream().noneMatch(place -> place.clientPort() == port)) {
                vacant.set(i, port);
            }
        }
        places = wanted;
        places.forEach(place -> former.removeAll(place.ports()));
    }

    /// The change may close the connection. Then the configuration shows whether it was committed.
    private void reconfigure(List<Place> wanted) throws Exception {
        String members = wanted.stream().map(Place::line).collect(Collectors.joining(","));
        ZooKeeperAdmin admin = new ZooKeeperAdmin(connectString, SESSION_MILLIS, _ -> {});
        try {
            Eventually.passes("reconfigured: " + members, () -> {
                byte[] config = admin.getConfig(false, new Stat());
                if (!isIn(config, wanted)) {
                    assertThat(isIn(admin.reconfigure(null, null, members, -1, new Stat()), wanted))
                            .isTrue();
                }
            });
        } finally {
            admin.close();
        }
    }

    private static boolean isIn(byte[] config, List<Place> wanted) {
        List<String> lines = new String(config, UTF_8).lines().toList();
        return lines.containsAll(wanted.stream().map(Place::line).toList());
    }

    private int awaitLeader() {
        return Eventually.yields(
                "one server leads",
                () -> places.stream()
                        .filter(place -> mode(place).equals("leader"))
                        .map(Place::id)
                        .findFirst());
    }

    private void awaitServing() {
        Eventually.passes("all serve at " + places, () -> {
            List<String> modes = places.stream().map(MovingEnsemble::mode).toList();
            for (Place place : places) {
                String mode = modes.get(places.indexOf(place));
                assertThat(mode)
                        .as("mode of %s; all: %s", place.line(), modes)
                        .isIn(place.role().equals("observer") ? List.of("observer") : List.of("leader", "follower"));
            }
            assertThat(modes).containsOnlyOnce("leader");
        });
        Eventually.passes(
                "nobody listens where servers were",
                () -> assertThat(former.stream().filter(MovingEnsemble::isOpen).toList())
                        .isEmpty());
    }

    /// Empty unless the server serves at this address.
    private static String mode(Place place) {
        try {
            if (FourLetterWord.ask(place.clientPort(), "conf").lines().noneMatch(("serverId=" + place.id())::equals)) {
                return "";
            }
            return FourLetterWord.ask(place.clientPort(), "srvr")
                    .lines()
                    .filter(line -> line.startsWith("Mode: "))
                    .map(line -> line.substring("Mode: ".length()))
                    .findFirst()
                    .orElse("");
        } catch (IOException _) {
            return "";
        }
    }

    private static boolean isOpen(int port) {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), PROBE_MILLIS);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /// All servers have every acknowledged write, and restart with the same tree at their new addresses.
    void verify() throws Exception {
        workload.pause();
        workload.verify(held());
        workload.endSessions();
        TreeImage before = held();
        ensemble.stop();
        ensemble.members().forEach(Member::start);
        awaitServing();
        assertThat(before.differences(held())).isEmpty();
    }

    private TreeImage held() throws Exception {
        TreeImage first = null;
        for (Place place : places) {
            try (StockClient client = StockClient.connect("127.0.0.1:" + place.clientPort(), SESSION_MILLIS)) {
                TreeImage image = TreeImage.of(client.zk());
                assertThat(first == null ? List.of() : first.differences(image))
                        .as("at %s", place.line())
                        .isEmpty();
                first = image;
            }
        }
        return java.util.Objects.requireNonNull(first);
    }

    @Override
    public void close() {
        workload.close();
        ensemble.close();
    }
}
