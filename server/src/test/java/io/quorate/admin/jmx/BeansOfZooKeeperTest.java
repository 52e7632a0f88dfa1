package io.quorate.admin.jmx;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.jmx.BeanListing.Member;
import io.quorate.admin.jmx.BeanScenario.Running;
import io.quorate.harness.Eventually;
import io.quorate.runtime.Server;
import io.quorate.runtime.configuration.ConfigReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zookeeper.jmx.MBeanRegistry;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.quorum.QuorumZooKeeperServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs ZooKeeper and then Quorate through a {@link BeanScenario}, and compares all their beans: names, types, values,
/// and what can be set. The differences must be exactly those that `docs/monitoring.md` lists.
@Tag("long")
final class BeansOfZooKeeperTest {
    /// These depend on the time or on the machine. A measurement is -1 until there is one.
    private static final Set<String> TIMES = Set.of(
            "MinRequestLatency",
            "AvgRequestLatency",
            "MaxRequestLatency",
            "MinLatency",
            "AvgLatency",
            "MaxLatency",
            "LastLatency",
            "ElectionTimeTaken",
            "TxnLogElapsedSyncTime",
            "FsyncThresholdExceedCount",
            "Tick");

    private static final Pattern DATE = Pattern.compile("\\w{3} \\w{3} \\d\\d \\d\\d:\\d\\d:\\d\\d \\S+ \\d{4}");

    private final Properties systemBefore = (Properties) System.getProperties().clone();
    private final List<Integer> exitCodes = new CopyOnWriteArrayList<>();
    private final Map<String, Map<String, Member>> ofZooKeeper = new HashMap<>();

    @AfterEach
    void restoreWhatZooKeeperHasSet() {
        System.setProperties(systemBefore);
    }

    @Test
    void beansDifferOnlyAsTheManualSays(@TempDir Path directory) throws Exception {
        BeanScenario scenario = new BeanScenario(directory);
        System.setProperty("readonlymode.enabled", "true");
        BeanScenario.Checkpoint record = name -> ofZooKeeper.put(name, BeanListing.all());
        scenario.standalone(BeansOfZooKeeperTest::startZooKeeper, record);
        scenario.ensemble(BeansOfZooKeeperTest::startZooKeeper, record);
        // ZooKeeper leaves some beans behind.
        MBeanRegistry.getInstance().getRegisteredBeans().forEach(MBeanRegistry.getInstance()::unregister);
        assertThat(BeanListing.find("*")).isEmpty();

        Set<String> missing = listed("Attributes and operations that do not exist");
        Set<String> readOnly = listed("Attributes that you can set only in ZooKeeper");
        BeanScenario.Checkpoint compare = name -> Eventually.passes(
                name,
                () -> assertThat(differences(ofZooKeeper.getOrDefault(name, Map.of()), missing, readOnly))
                        .isEmpty());
        scenario.standalone(this::startQuorate, compare);
        scenario.ensemble(this::startQuorate, compare);

        Set<String> all = new HashSet<>();
        Set<String> writable = new HashSet<>();
        ofZooKeeper.values().stream().flatMap(beans -> beans.values().stream()).forEach(member -> {
            all.add(member.name());
            if (member.isWritable() && !missing.contains(member.name())) {
                writable.add(member.name());
            }
        });
        assertThat(all).containsAll(missing);
        List<String> ofManual = new ArrayList<>(readOnly);
        ofManual.addAll(listed("Attributes that you can set"));
        assertThat(ofManual).containsExactlyInAnyOrderElementsOf(writable);
        assertThat(exitCodes).isEmpty();
    }

    private static List<String> differences(Map<String, Member> expected, Set<String> missing, Set<String> readOnly)
            throws Exception {
        assertThat(expected).isNotEmpty();
        Map<String, Member> actual = BeanListing.all();
        boolean isLooking = expected.keySet().stream().anyMatch(key -> key.contains("=LeaderElection/"));
        List<String> differences = new ArrayList<>();
        expected.forEach((key, theirs) -> {
            Member ours = actual.remove(key);
            boolean isWritable = theirs.isWritable() && !readOnly.contains(theirs.name());
            String wanted = missing.contains(theirs.name()) ? "nothing" : comparable(theirs, isWritable, isLooking);
            String found = ours == null ? "nothing" : comparable(ours, ours.isWritable(), isLooking);
            if (!found.equals(wanted)) {
                differences.add("\n%s: expected %s, found %s".formatted(key, wanted, found));
            }
        });
        actual.keySet().stream()
                .filter(key -> !key.contains("=LeaderElection/"))
                .forEach(key -> differences.add("\n" + key + " does not exist in ZooKeeper"));
        return differences;
    }

    /// Leaves out what differs between two runs, and what the manual lists under "Values that differ".
    private static String comparable(Member member, boolean isWritable, boolean isLooking) {
        String text = DATE.matcher(String.valueOf(member.value())).replaceAll("DATE");
        String value = switch (member.name()) {
            case "Version" -> text.replaceAll("\\d+\\.\\d+\\.\\d+-.+, built on .+", "VERSION");
            case "SessionId" -> text.replaceAll("\\p{XDigit}{8,}", "ID");
            case "LastZxid" -> text.replaceAll("^0x10{6,7}", "0x");
            case "SourceIP" -> text.replaceAll(":\\d+", ":PORT");
            case "QuorumAddress" -> text.replaceAll("localport=\\d+", "");
            case "followerInfo" -> text.replaceAll(",port=\\d+| tickOfNextAckDeadline:\\d+|(?<=Length:)\\d+", "");
            case "DataDirSize", "LogDirSize" -> text.replaceAll("^[1-9]\\d*", "POSITIVE");
            case "NonMTLSLocalConnCount" -> "";
            case "Leader",
                    "PacketsReceived",
                    "PacketsSent",
                    "LastClientResponseSize",
                    "MinClientResponseSize",
                    "MaxClientResponseSize" -> isLooking ? "" : text;
            default -> TIMES.contains(member.name()) && !text.startsWith("-") ? "MEASURED" : text;
        };
        return member.type() + (isWritable ? " (writable) " : " ") + value;
    }

    /// The names in the first column of the table under this heading.
    private static Set<String> listed(String heading) throws IOException {
        return Files.readAllLines(Path.of("../docs/monitoring.md")).stream()
                .dropWhile(line -> !line.equals("### " + heading))
                .skip(1)
                .takeWhile(line -> !line.startsWith("#"))
                .filter(line -> line.startsWith("| `"))
                .flatMap(line -> Pattern.compile("\\w+")
                        .matcher(line.split("\\|", -1)[1])
                        .results())
                .map(name -> name.group())
                .collect(Collectors.toSet());
    }

    private Running startQuorate(Path file) throws Exception {
        Properties system = new Properties();
        system.setProperty("readonlymode.enabled", "true");
        Server server = Server.start(ConfigReader.read(List.of(file.toString()), system), exitCodes::add);
        return new Running(() -> server.status().serving(), server);
    }

    /// Does what ZooKeeper's main classes do, which cannot be stopped without ending the JVM.
    private static Running startZooKeeper(Path file) throws Exception {
        QuorumPeerConfig config = new QuorumPeerConfig();
        config.parse(file.toString());
        FileTxnSnapLog files = new FileTxnSnapLog(config.getDataLogDir(), config.getDataDir());
        ServerCnxnFactory clients = ServerCnxnFactory.createFactory();
        clients.configure(config.getClientPortAddress(), config.getMaxClientCnxns());
        if (!config.isDistributed()) {
            ZooKeeperServer server = new ZooKeeperServer(files, config.getTickTime(), "");
            server.setMinSessionTimeout(config.getMinSessionTimeout());
            server.setMaxSessionTimeout(config.getMaxSessionTimeout());
            clients.startup(server);
            return new Running(server::isRunning, () -> {
                clients.shutdown();
                files.close();
            });
        }
        QuorumPeer peer = new QuorumPeer();
        peer.setTxnFactory(files);
        peer.setZKDatabase(new ZKDatabase(files));
        peer.setCnxnFactory(clients);
        peer.setMyid(config.getServerId());
        peer.setElectionType(config.getElectionAlg());
        peer.setLearnerType(config.getPeerType());
        peer.setQuorumVerifier(config.getQuorumVerifier(), false);
        peer.setTickTime(config.getTickTime());
        peer.setInitLimit(config.getInitLimit());
        peer.setSyncLimit(config.getSyncLimit());
        peer.setMinSessionTimeout(config.getMinSessionTimeout());
        peer.setMaxSessionTimeout(config.getMaxSessionTimeout());
        peer.setSyncEnabled(config.getSyncEnabled());
        peer.initConfigInZKDatabase();
        peer.initialize();
        peer.start();
        BooleanSupplier serves =
                () -> clients.getZooKeeperServer() instanceof QuorumZooKeeperServer server && server.isRunning();
        return new Running(serves, () -> {
            peer.shutdown();
            peer.join();
        });
    }
}
