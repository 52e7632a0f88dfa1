package io.quorate.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.ServerState;
import io.quorate.runtime.configuration.ConfigReader;
import io.quorate.runtime.configuration.InvalidConfigException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs in-process servers on real directories and ports, with ZooKeeper's client.
@Timeout(120)
final class ServerTest {
    @TempDir
    Path directory;

    private final List<Server> servers = new ArrayList<>();
    private final List<Integer> exitCodes = new ArrayList<>();

    @AfterEach
    void closeAll() {
        servers.forEach(Server::close);
        assertThat(exitCodes).as("emergencies").isEmpty();
    }

    @Test
    void standaloneServerKeepsDataAcrossRestart() throws Exception {
        Server server = start("tickTime=200\nclientPort=0\n", directory.resolve("data"));
        asClient(server.clientPort(), client -> {
            client.create("/a", bytes("1"), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            client.setData("/a", bytes("2"), 0);
        });
        server.close();

        Server again = start("tickTime=200\nclientPort=0\n", directory.resolve("data"));
        asClient(again.clientPort(), client -> {
            assertThat(client.getData("/a", false, null)).isEqualTo(bytes("2"));
        });
    }

    @Test
    void standaloneServerAnswersFourLetterWords() throws Exception {
        Server server =
                start("tickTime=200\nclientPort=0\n4lw.commands.whitelist=ruok,conf\n", directory.resolve("data"));
        await(() -> server.status().serving());

        assertThat(ask(server.clientPort(), "srvr"))
                .startsWith("Zookeeper version: 3.9.6-quorate-")
                .contains("\nMode: standalone\n", "\nZxid: 0x", "\nNode count: 5\n");
        assertThat(ask(server.clientPort(), "ruok")).isEqualTo("imok");
        assertThat(ask(server.clientPort(), "conf")).contains("clientPort=" + server.clientPort() + "\n");
        assertThat(ask(server.clientPort(), "mntr"))
                .isEqualTo("mntr is not executed because it is not in the whitelist.\n");
    }

    /// As in ZooKeeper 3.10, a failed read is counted and a failed write is not.
    @Test
    void operationsAreCounted() throws Exception {
        Server server = start("tickTime=200\nclientPort=0\n4lw.commands.whitelist=mntr\n", directory.resolve("data"));
        asClient(server.clientPort(), client -> {
            client.create("/a", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            assertThatThrownBy(() -> client.create("/a", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT))
                    .isInstanceOf(KeeperException.NodeExistsException.class);
            assertThatThrownBy(() -> client.getData("/b", false, null))
                    .isInstanceOf(KeeperException.NoNodeException.class);
        });
        assertThat(ask(server.clientPort(), "mntr"))
                .contains(
                        "\nzk_op_count_create\t1\n",
                        "\nzk_op_count_get_data\t1\n",
                        "\nzk_op_count_create_session\t1\n",
                        "\nzk_op_count_close_session\t1\n",
                        "\nzk_op_count_total\t4\n");
    }

    /// Like `echo stmk | nc`, which sends no mask.
    @Test
    void disallowedWordIsRejectedAtOnce() throws Exception {
        Server server = start("tickTime=200\nclientPort=0\n", directory.resolve("data"));
        assertThat(ask(server.clientPort(), "stmk"))
                .isEqualTo("stmk is not executed because it is not in the whitelist.\n");
    }

    @Test
    void operatorsEndConnectionsAndSessionsByJmx() throws Exception {
        Server server = start("tickTime=200\nclientPort=0\n", directory.resolve("data"));
        MBeanServer room = ManagementFactory.getPlatformMBeanServer();
        BlockingQueue<Watcher.Event.KeeperState> states = new LinkedBlockingQueue<>();
        ZooKeeper client =
                new ZooKeeper("127.0.0.1:" + server.clientPort(), 4000, event -> states.add(event.getState()));
        try {
            assertThat(states.take()).isEqualTo(Watcher.Event.KeeperState.SyncConnected);
            ObjectName bean = new ObjectName("org.apache.ZooKeeperService:name0=StandaloneServer_port"
                    + server.clientPort() + ",name1=Connections,name2=127.0.0.1,name3=0x"
                    + Long.toHexString(client.getSessionId()));
            await(() -> invoked(room, bean, "terminateConnection"));
            assertThat(states.take()).isEqualTo(Watcher.Event.KeeperState.Disconnected);
            assertThat(states.take()).isEqualTo(Watcher.Event.KeeperState.SyncConnected);

            await(() -> invoked(room, bean, "terminateSession"));
            assertThat(states.take()).isEqualTo(Watcher.Event.KeeperState.Disconnected);
            assertThat(states.take()).isEqualTo(Watcher.Event.KeeperState.Expired);
        } finally {
            client.close();
        }
    }

    /// The bean of a connection is registered and unregistered within a second.
    private static boolean invoked(MBeanServer room, ObjectName bean, String operation) {
        try {
            var _ = room.invoke(bean, operation, new Object[0], new String[0]);
            return true;
        } catch (InstanceNotFoundException _) {
            return false;
        } catch (JMException e) {
            throw new AssertionError(e);
        }
    }

    /// Scripts wait for the client port and then send HTTP requests.
    @Test
    void adminPortOpensBeforeClientPort() throws Exception {
        int clientPort;
        int webPort;
        try (ServerSocket client = new ServerSocket(0);
                ServerSocket web = new ServerSocket(0)) {
            clientPort = client.getLocalPort();
            webPort = web.getLocalPort();
        }
        AtomicBoolean open = new AtomicBoolean();
        Thread script = Thread.ofPlatform().start(() -> {
            await(() -> accepts(clientPort));
            open.set(accepts(webPort));
        });
        var _ = start("clientPort=" + clientPort + "\nadmin.serverPort=" + webPort + "\n", directory.resolve("data"));
        script.join();
        assertThat(open).isTrue();
    }

    private static boolean accepts(int port) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    @Test
    void runningServerReloadsItsFile() throws Exception {
        String usual = "tickTime=200\nclientPort=0\n";
        Server server = start(usual + "4lw.commands.whitelist=conf\n", directory.resolve("data"));
        await(() -> server.status().serving());
        String common = usual + "dataDir=" + directory.resolve("data") + "\npreAllocSize=64\n";
        Path file = directory.resolve("zoo.cfg");

        Files.writeString(file, common + "4lw.commands.whitelist=conf,ruok\nmaxClientCnxns=700\nsnapCount=9\n");
        await(() -> ask(server.clientPort(), "ruok").equals("imok"));
        await(() -> ask(server.clientPort(), "conf").contains("\nmaxClientCnxns=700\n"));
        assertThat(ask(server.clientPort(), "conf"))
                .contains("\n4lw.commands.whitelist=conf,ruok\n")
                .doesNotContain("snapCount");

        Files.writeString(file, common + "4lw.commands.whitelist=conf,isro\n");
        await(() -> ask(server.clientPort(), "isro").equals("rw"));
        assertThat(ask(server.clientPort(), "conf")).contains("\nmaxClientCnxns=60\n");
    }

    @Test
    void threeServersElectALeaderAndFailOver() throws Exception {
        String common = ensemble(3);
        for (int id = 1; id <= 3; id++) {
            startMember(common, id);
        }
        await(() -> servers.stream().allMatch(server -> server.status().serving()));
        assertThat(servers.stream().filter(server -> server.status().state() == ServerState.LEADING))
                .hasSize(1);
        asClient(servers.get(0).clientPort(), client -> {
            client.create("/a", bytes("1"), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        });
        asClient(servers.get(1).clientPort(), client -> {
            client.sync("/a", (_, _, _) -> {}, null);
            assertThat(client.getData("/a", false, null)).isEqualTo(bytes("1"));
        });

        Server leader = servers.stream()
                .filter(server -> server.status().state() == ServerState.LEADING)
                .findFirst()
                .orElseThrow();
        servers.remove(leader);
        leader.close();
        await(() -> servers.stream().anyMatch(server -> server.status().state() == ServerState.LEADING)
                && servers.stream().allMatch(server -> server.status().serving()));
        asClient(servers.get(0).clientPort(), client -> {
            client.setData("/a", bytes("2"), 0);
            assertThat(client.getData("/a", false, null)).isEqualTo(bytes("2"));
        });
    }

    /// Closing this many connections takes at least 0.3 s. The other servers notice the lost leader sooner.
    @Test
    void stoppingLeaderClosesPeersBeforeClients() throws Exception {
        String common = ensemble(3) + "maxClientCnxns=0\n";
        for (int id = 1; id <= 3; id++) {
            startMember(common, id);
        }
        await(() -> servers.stream().allMatch(server -> server.status().serving()));
        Server leader = servers.stream()
                .filter(server -> server.status().state() == ServerState.LEADING)
                .findFirst()
                .orElseThrow();
        ServerId left = Objects.requireNonNull(leader.status().leader());
        List<SocketChannel> clients = new ArrayList<>();
        try {
            for (int i = 0; i < 6001; i++) {
                SocketChannel client = SocketChannel.open(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), leader.clientPort()));
                clients.add(client);
                client.configureBlocking(false);
            }
            servers.remove(leader);
            Thread stop = Thread.ofPlatform().start(leader::close);
            await(() -> servers.stream()
                    .noneMatch(server -> left.equals(server.status().leader())));
            assertThat(clients).anyMatch(ServerTest::isConnected);
            stop.join();
            assertThat(clients).noneMatch(ServerTest::isConnected);
        } finally {
            for (SocketChannel client : clients) {
                client.close();
            }
        }
    }

    private static boolean isConnected(SocketChannel client) {
        try {
            return client.read(ByteBuffer.allocate(1)) == 0;
        } catch (IOException e) {
            return false;
        }
    }

    private String ensemble(int size) throws IOException {
        List<ServerSocket> reserved = new ArrayList<>();
        StringBuilder text = new StringBuilder("tickTime=200\ninitLimit=20\nsyncLimit=10\nclientPort=0\n");
        for (int id = 1; id <= size; id++) {
            ServerSocket quorum = new ServerSocket(0);
            ServerSocket election = new ServerSocket(0);
            reserved.add(quorum);
            reserved.add(election);
            text.append("server.%d=127.0.0.1:%d:%d%n".formatted(id, quorum.getLocalPort(), election.getLocalPort()));
        }
        for (ServerSocket socket : reserved) {
            socket.close();
        }
        return text.toString();
    }

    private void startMember(String common, int id) throws Exception {
        Path data = directory.resolve("data" + id);
        Files.createDirectories(data);
        Files.writeString(data.resolve("myid"), Integer.toString(id));
        start(common, data);
    }

    private Server start(String text, Path data) throws IOException, InvalidConfigException {
        Path file = directory.resolve("zoo.cfg");
        Files.writeString(file, text + "dataDir=" + data + "\npreAllocSize=64\n");
        Server server = Server.start(ConfigReader.read(List.of(file.toString()), new Properties()), exitCodes::add);
        servers.add(server);
        return server;
    }

    private interface Session {
        void use(ZooKeeper client) throws Exception;
    }

    private static void asClient(int port, Session session) throws Exception {
        CountDownLatch connected = new CountDownLatch(1);
        ZooKeeper client = new ZooKeeper("127.0.0.1:" + port, 4000, event -> {
            if (event.getState() == Watcher.Event.KeeperState.SyncConnected) {
                connected.countDown();
            }
        });
        try {
            assertThat(connected.await(30, TimeUnit.SECONDS)).as("connected").isTrue();
            session.use(client);
        } finally {
            client.close();
        }
    }

    private static String ask(int port, String word) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write(bytes(word));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void await(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            Thread.onSpinWait();
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
