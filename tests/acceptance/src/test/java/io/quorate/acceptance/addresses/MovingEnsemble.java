package io.quorate.acceptance.addresses;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.acceptance.harness.TreeImage;
import io.quorate.acceptance.load.Writers;
import io.quorate.harness.Eventually;
import io.quorate.harness.FourLetterWord;
import io.quorate.harness.Ports;
import io.quorate.harness.Srvr;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.data.Stat;

/// Three servers whose addresses change while clients write. After each change all serve at their new addresses,
/// the old ports are closed, clients keep their sessions, and no acknowledged write is lost.
final class MovingEnsemble {
    private static final Map<String, String> SETTINGS =
            Map.of("reconfigEnabled", "true", "standaloneEnabled", "false", "skipACL", "yes");

    private static final int SERVERS = 3;
    private static final int PROBE_MILLIS = 1000;
    private static final int SESSION_MILLIS = 60_000;

    private final Ensemble ensemble;
    private final Writers writers;
    private final String connectString;
    private List<ServerSpec> specs;

    /// Client ports that are in the connect string but not in use.
    private final List<Integer> vacant = new ArrayList<>(
            IntStream.range(0, SERVERS).mapToObj(_ -> Ports.reserve()).toList());

    private final Set<Integer> former = new TreeSet<>();

    MovingEnsemble(Testbed testbed, List<Flavor> flavors) throws Exception {
        ensemble = testbed.ensemble(flavors, SETTINGS).start();
        specs = ensemble.members().stream().map(ServerSpec::of).toList();
        connectString = Stream.concat(specs.stream().map(ServerSpec::clientPort), vacant.stream())
                .map(port -> "127.0.0.1:" + port)
                .collect(Collectors.joining(","));
        writers = testbed.closing(new Writers(connectString, 2, Writers.PAUSE, SESSION_MILLIS));
    }

    void play(Change change) throws Exception {
        List<ServerSpec> wanted = change.of(new Topology(specs, awaitLeader(), List.copyOf(vacant)));
        reconfigure(wanted);
        moved(wanted);
        awaitServing();
        writers.awaitProgress();
    }

    private void moved(List<ServerSpec> wanted) {
        specs.forEach(spec -> former.addAll(spec.ports()));
        for (int i = 0; i < SERVERS; i++) {
            int port = specs.get(i).clientPort();
            if (wanted.stream().noneMatch(spec -> spec.clientPort() == port)) {
                vacant.set(i, port);
            }
        }
        specs = wanted;
        specs.forEach(spec -> former.removeAll(spec.ports()));
    }

    /// The change may close the connection. Then the configuration shows whether it was committed.
    private void reconfigure(List<ServerSpec> wanted) throws Exception {
        String members = wanted.stream().map(ServerSpec::line).collect(Collectors.joining(","));
        try (StockClient client = StockClient.readWrite(connectString, SESSION_MILLIS)) {
            ZooKeeperAdmin admin = client.admin();
            Eventually.passes("reconfigured: " + members, () -> {
                byte[] config = admin.getConfig(false, new Stat());
                if (!isIn(config, wanted)) {
                    assertThat(isIn(admin.reconfigure(null, null, members, -1, new Stat()), wanted))
                            .isTrue();
                }
            });
        }
    }

    private static boolean isIn(byte[] config, List<ServerSpec> wanted) {
        List<String> lines = new String(config, UTF_8).lines().toList();
        return lines.containsAll(wanted.stream().map(ServerSpec::line).toList());
    }

    private int awaitLeader() {
        return Eventually.yields(
                "one server leads",
                () -> specs.stream()
                        .filter(spec -> mode(spec).equals("LEADER"))
                        .map(ServerSpec::id)
                        .findFirst());
    }

    private void awaitServing() {
        Eventually.passes("all serve at " + specs, () -> {
            List<String> modes = specs.stream().map(MovingEnsemble::mode).toList();
            for (ServerSpec spec : specs) {
                String mode = modes.get(specs.indexOf(spec));
                assertThat(mode)
                        .as("mode of %s; all: %s", spec.line(), modes)
                        .isIn(spec.role().equals("observer") ? List.of("OBSERVER") : List.of("LEADER", "FOLLOWER"));
            }
            assertThat(modes).containsOnlyOnce("LEADER");
        });
        Eventually.passes(
                "the old ports are closed",
                () -> assertThat(former.stream().filter(MovingEnsemble::isOpen).toList())
                        .isEmpty());
    }

    /// Empty unless the server serves at this address.
    private static String mode(ServerSpec spec) {
        try {
            if (FourLetterWord.ask(spec.clientPort(), "conf").lines().noneMatch(("serverId=" + spec.id())::equals)) {
                return "";
            }
            return Srvr.ask(spec.clientPort()).map(srvr -> srvr.mode().name()).orElse("");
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
        writers.pause();
        writers.verify(commonTree());
        writers.close();
        TreeImage before = commonTree();
        ensemble.stop();
        ensemble.members().forEach(Member::start);
        awaitServing();
        assertThat(before.differences(commonTree())).isEmpty();
    }

    private TreeImage commonTree() throws Exception {
        TreeImage first = null;
        for (ServerSpec spec : specs) {
            try (StockClient client = StockClient.connect("127.0.0.1:" + spec.clientPort(), SESSION_MILLIS)) {
                TreeImage image = TreeImage.of(client.zk());
                assertThat(first == null ? List.of() : first.differences(image))
                        .as("at %s", spec.line())
                        .isEmpty();
                first = image;
            }
        }
        return Objects.requireNonNull(first);
    }
}
