package io.quorate.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Status;
import io.quorate.runtime.Server;
import io.quorate.runtime.configuration.ConfigReader;
import io.quorate.runtime.configuration.InvalidConfigException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;

/// An ensemble in this JVM, on real ports, each server with a `dataLogDir`. Only `syncLimit` applies, so
/// that a busy machine causes no change of leader.
public final class ThreeServers implements AutoCloseable {
    public static final List<Integer> IDS = List.of(1, 2, 3);

    private final Path directory;
    private final Map<Integer, Server> running = new TreeMap<>();
    private final Map<Integer, Integer> clientPorts = new TreeMap<>();
    private final Map<Integer, Integer> adminPorts = new TreeMap<>();
    private final Map<Integer, String> peerAddresses = new TreeMap<>();
    private final List<Socket> reservations = new ArrayList<>();
    private final List<Integer> halts = new CopyOnWriteArrayList<>();

    public ThreeServers(Path directory, String settings) throws IOException {
        this.directory = directory;
        var members = new StringBuilder();
        for (int id : IDS) {
            peerAddresses.put(id, "127.0.0.1:%d:%d".formatted(reservePort(), reservePort()));
            members.append("server.%d=%s%n".formatted(id, peerAddresses.get(id)));
        }
        for (int id : IDS) {
            clientPorts.put(id, reservePort());
            adminPorts.put(id, reservePort());
            Files.createDirectories(data(id));
            Files.writeString(data(id).resolve("myid"), id + "\n");
            Files.writeString(config(id), """
                    tickTime=2000
                    initLimit=10
                    syncLimit=5
                    leaderTimeoutMillis=0
                    clientPortAddress=127.0.0.1
                    clientPort=%d
                    admin.enableServer=false
                    4lw.commands.whitelist=*
                    forceSync=no
                    preAllocSize=64
                    dataDir=%s
                    dataLogDir=%s
                    %s%s
                    """.formatted(clientPorts.get(id), data(id), log(id), members, settings));
        }
    }

    /// Before the start: opens the admin ports, and allows only the default four-letter word.
    public ThreeServers withDefaultAccess() throws IOException {
        for (int id : IDS) {
            String text = Files.readString(config(id))
                    .replace("admin.enableServer=false", "admin.serverPort=" + adminPort(id))
                    .replace("4lw.commands.whitelist=*\n", "");
            Files.writeString(config(id), text);
        }
        return this;
    }

    /// Before the start: adds the client ports to the `server.N` lines.
    public ThreeServers withListedClientPorts() throws IOException {
        for (int id : IDS) {
            String text = Files.readString(config(id));
            for (int member : IDS) {
                text = text.replaceFirst("(?m)^(server\\." + member + "=).*", "$1" + specification(member));
            }
            Files.writeString(config(id), text);
        }
        return this;
    }

    /// The value of a `server.N` line, with the client port.
    public String specification(int id) {
        return peerAddresses.get(id) + ";" + address(id);
    }

    /// A socket that is bound and does not listen keeps the port from others, and lets a server listen on it.
    public static Socket closedPort() throws IOException {
        var socket = new Socket();
        socket.setReuseAddress(true);
        socket.bind(new InetSocketAddress(0));
        return socket;
    }

    private int reservePort() throws IOException {
        reservations.add(closedPort());
        return reservations.getLast().getLocalPort();
    }

    public Path config(int id) {
        return directory.resolve("zoo" + id + ".cfg");
    }

    public Path data(int id) {
        return directory.resolve("data" + id);
    }

    public Path log(int id) {
        return directory.resolve("log" + id);
    }

    public String address() {
        return address(leader());
    }

    public String address(int id) {
        return "127.0.0.1:" + clientPorts.get(id);
    }

    public String connectString() {
        return String.join(",", IDS.stream().map(this::address).toList());
    }

    public int adminPort(int id) {
        return Objects.requireNonNull(adminPorts.get(id));
    }

    /// Starts those that do not run, and waits until all serve.
    public ThreeServers start() throws Exception {
        for (int id : IDS) {
            if (!running.containsKey(id)) {
                launch(id);
            }
        }
        await(() -> running.values().stream().allMatch(server -> server.status().isActive()));
        return this;
    }

    /// Waits until the running servers serve in one epoch, and each knows that exactly they are in sync.
    ///
    /// The leader may still count a follower after {@link #stop(int)} has returned. A change of leader needs only a
    /// quorum, so the third server may still serve in the former epoch when the change is reported.
    public ThreeServers awaitInSync() throws Exception {
        List<ServerId> ids = running.keySet().stream().map(ServerId::new).toList();
        await(() -> {
            List<Status> statuses =
                    running.values().stream().map(Server::status).toList();
            long epoch = statuses.getFirst().epoch();
            return statuses.stream()
                    .allMatch(status -> status.isActive()
                            && status.epoch() == epoch
                            && status.inSync().equals(ids));
        });
        return this;
    }

    /// Starts one server, and does not wait for a leader.
    public void launch(int id) throws InvalidConfigException {
        var config = ConfigReader.read(List.of(config(id).toString()), new Properties());
        running.put(id, Server.start(config, halts::add));
    }

    public Status status(int id) {
        return Objects.requireNonNull(running.get(id)).status();
    }

    /// Fails if a server ends meanwhile.
    public void await(Callable<Boolean> condition) throws Exception {
        while (!condition.call()) {
            assertThat(halts).isEmpty();
            assertThat(Thread.currentThread().isInterrupted()).isFalse();
            LockSupport.parkNanos(10_000_000);
        }
    }

    public int leader() {
        return running.entrySet().stream()
                .filter(server -> server.getValue().status().state() == ServerState.LEADING)
                .findFirst()
                .orElseThrow()
                .getKey();
    }

    public void restartLeader() throws Exception {
        stop(leader());
        start();
    }

    public void stop(int id) {
        Objects.requireNonNull(running.remove(id)).close();
    }

    public void stop() {
        running.values().forEach(Server::close);
        running.clear();
    }

    public ZooKeeper connect() throws IOException, InterruptedException {
        return connect(leader());
    }

    public ZooKeeper connect(int id) throws IOException, InterruptedException {
        var connected = new CountDownLatch(1);
        var client = new ZooKeeper(address(id), 40_000, event -> {
            if (event.getState() == KeeperState.SyncConnected) {
                connected.countDown();
            }
        });
        connected.await();
        return client;
    }

    @Override
    public void close() throws IOException {
        stop();
        for (Socket socket : reservations) {
            socket.close();
        }
        assertThat(halts).isEmpty();
    }
}
