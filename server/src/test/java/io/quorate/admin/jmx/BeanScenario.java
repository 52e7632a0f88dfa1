package io.quorate.admin.jmx;

import static io.quorate.admin.jmx.BeanListing.JMX;
import static io.quorate.admin.jmx.BeanListing.find;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Opened;
import io.quorate.harness.Eventually;
import io.quorate.harness.Ports;
import io.quorate.transport.RawClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import javax.management.Attribute;
import javax.management.ObjectName;
import org.apache.jute.Record;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.RequestHeader;
import org.apache.zookeeper.proto.SyncRequest;

/// Takes servers through all roles, with the same files, ports and requests for each product. Its clients send no
/// pings, so that the counters are exact.
final class BeanScenario {
    /// No value is a default, and none equals another.
    private static final String SETTINGS = """
            tickTime=1900
            initLimit=41
            syncLimit=42
            clientPortAddress=127.0.0.1
            maxClientCnxns=43
            maxCnxns=44
            minSessionTimeout=4500
            maxSessionTimeout=600000
            admin.enableServer=false
            preAllocSize=64
            maxClientHoldMillis=0
            leaderTimeoutMillis=0
            """;

    private static final List<Attribute> CHANGES = List.of(
            new Attribute("MaxClientCnxnsPerHost", 51),
            new Attribute("MinSessionTimeout", -1),
            new Attribute("MaxSessionTimeout", 520_000),
            new Attribute("RequestThrottleLimit", 0),
            new Attribute("LargeRequestMaxBytes", 53_000),
            new Attribute("ConnectionMaxTokens", 54),
            new Attribute("ConnectionTokenFillTime", 55),
            new Attribute("ConnectionTokenFillCount", 56),
            new Attribute("ConnectionFreezeTime", 57),
            new Attribute("ConnectionDropIncrease", 0.58),
            new Attribute("ConnectionDropDecrease", 0.59),
            new Attribute("ConnectionDecreaseRatio", 0.6));

    interface Product {
        Running start(Path file) throws Exception;
    }

    /// @param serves whether the server serves clients with a quorum
    record Running(BooleanSupplier serves, AutoCloseable server) {
        Running closedBy(Opened opened) {
            opened.add(server);
            return this;
        }
    }

    /// Is called while the servers are idle.
    interface Checkpoint {
        void reached(String name) throws Exception;
    }

    private final Path directory;
    private final List<Integer> ports = Stream.generate(Ports::reserve).limit(9).toList();

    BeanScenario(Path directory) {
        this.directory = directory;
    }

    void standalone(Product product, Checkpoint checkpoint) throws Exception {
        try (Opened opened = new Opened()) {
            awaitServing(product.start(file(1, "")).closedBy(opened));
            awaitBeans("name1=InMemoryDataTree,*", 1);
            write(opened.add(session(1)));
            awaitBeans("name1=Connections,*", 1);
            awaitIdle("name1=InMemoryDataTree,*");
            checkpoint.reached("standalone");

            ObjectName server = find("name0=StandaloneServer*").iterator().next();
            for (Attribute change : CHANGES) {
                JMX.setAttribute(server, change);
            }
            checkpoint.reached("standalone with changed settings");
            for (String reset : List.of("resetLatency", "resetNonMTLSConnCount", "resetStatistics")) {
                assertThat(BeanListing.invoke(server, reset)).isNull();
                checkpoint.reached("standalone after " + reset);
            }
        }
    }

    /// Server 2 wins the election, because it has the higher id.
    void ensemble(Product product, Checkpoint checkpoint) throws Exception {
        String members = line(1, "participant") + line(2, "participant") + line(3, "observer");
        try (Opened first = new Opened()) {
            try (Opened others = new Opened()) {
                awaitServing(
                        product.start(file(1, members)).closedBy(first),
                        product.start(file(2, members)).closedBy(others),
                        product.start(file(3, members + "peerType=observer")).closedBy(others));
                awaitBeans("name3=InMemoryDataTree,*", 3);
                RawClient writer = others.add(session(2));
                List<RawClient> readers = List.of(others.add(session(1)), others.add(session(3)));
                write(writer);
                for (RawClient reader : readers) {
                    call(reader, 1, ZooDefs.OpCode.sync, new SyncRequest("/"));
                    call(reader, 2, ZooDefs.OpCode.getData, new GetDataRequest("/lock", true));
                }
                awaitBeans("name3=Connections,*", 3);
                awaitIdle("name3=InMemoryDataTree,*");
                checkpoint.reached("leader, follower and observer");

                BeanListing.invoke(
                        find("name2=Leader,name0=*,name1=*").iterator().next(), "resetProposalStatistics");
                checkpoint.reached("ensemble after resetProposalStatistics");
            }
            awaitBeans("name2=LeaderElection,*", 1);
            awaitBeans("name2=ReadOnlyServer,name3=InMemoryDataTree,*", 1);
            checkpoint.reached("looking and read-only");
        }
    }

    private String line(int id, String role) {
        return "server.%d=127.0.0.1:%d:%d:%s\n".formatted(id, ports.get(2 + id), ports.get(5 + id), role);
    }

    private Path file(int id, String members) throws IOException {
        Path home = Files.createTempDirectory(directory, "server");
        Files.writeString(home.resolve("myid"), Integer.toString(id));
        return Files.writeString(
                home.resolve("zoo.cfg"),
                "dataDir=%s\nclientPort=%d\n%s%s".formatted(home, ports.get(id - 1), SETTINGS, members));
    }

    private RawClient session(int id) throws IOException {
        RawClient client = new RawClient(ports.get(id - 1));
        client.send(RawClient.framed(new ConnectRequest(0, 0, 600_000, 0, new byte[16], false)));
        client.readFrame();
        return client;
    }

    private static void write(RawClient client) throws IOException {
        int ephemeral = CreateMode.EPHEMERAL.toFlag();
        call(
                client,
                1,
                ZooDefs.OpCode.create,
                new CreateRequest("/lock", new byte[500], ZooDefs.Ids.OPEN_ACL_UNSAFE, ephemeral));
        call(client, 2, ZooDefs.OpCode.getData, new GetDataRequest("/lock", true));
    }

    private static void call(RawClient client, int xid, int op, Record request) throws IOException {
        client.send(RawClient.framed(new RequestHeader(xid, op), request));
        client.readFrame();
    }

    private static void awaitServing(Running... servers) {
        Eventually.holds(
                "all servers serve",
                () -> Stream.of(servers).allMatch(one -> one.serves().getAsBoolean()));
    }

    private static void awaitBeans(String pattern, int count) {
        Eventually.passes(pattern, () -> assertThat(find(pattern)).hasSize(count));
    }

    /// ZooKeeper counts a request after it has sent the reply, and an observer flushes its log even later.
    private static void awaitIdle(String trees) {
        Eventually.passes("the servers are idle", () -> {
            Set<Object> zxids = new HashSet<>();
            for (ObjectName tree : find(trees)) {
                zxids.add(JMX.getAttribute(tree, "LastZxid"));
            }
            assertThat(zxids).hasSize(1);
            Map<String, BeanListing.Member> members = BeanListing.all();
            members.forEach((key, member) -> {
                switch (member.name()) {
                    case "OutstandingRequests" -> assertThat(member.value()).isEqualTo(0L);
                    case "TxnLogElapsedSyncTime" -> assertThat(member.value()).isNotEqualTo(-1L);
                    case "PacketsSent" ->
                        assertThat(members.get(key.replace("Sent", "Received")))
                                .extracting(BeanListing.Member::value)
                                .isEqualTo(member.value());
                    default -> {}
                }
            });
        });
    }
}
