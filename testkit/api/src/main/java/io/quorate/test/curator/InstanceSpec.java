package io.quorate.test.curator;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The port, directory and settings of one server. A negative number or null asks for the default.
///
/// A free port is chosen by the server that gets this, without a race, unless somebody has asked for it earlier.
/// Servers listen on loopback whatever the host name, and on no election or quorum port.
public class InstanceSpec {
    private static final AtomicInteger LAST_ID = new AtomicInteger();

    private final int electionPort;
    private final int quorumPort;
    private final boolean deleteDataDirectoryOnClose;
    private final int serverId;
    private final int tickTime;
    private final int maxClientCnxns;
    private final Map<String, Object> customProperties;
    private final String hostname;
    private @Nullable File dataDirectory;
    private int port;

    public InstanceSpec(
            @Nullable File dataDirectory,
            int port,
            int electionPort,
            int quorumPort,
            boolean deleteDataDirectoryOnClose,
            int serverId) {
        this(dataDirectory, port, electionPort, quorumPort, deleteDataDirectoryOnClose, serverId, -1, -1);
    }

    public InstanceSpec(
            @Nullable File dataDirectory,
            int port,
            int electionPort,
            int quorumPort,
            boolean deleteDataDirectoryOnClose,
            int serverId,
            int tickTime,
            int maxClientCnxns) {
        this(
                dataDirectory,
                port,
                electionPort,
                quorumPort,
                deleteDataDirectoryOnClose,
                serverId,
                tickTime,
                maxClientCnxns,
                null);
    }

    public InstanceSpec(
            @Nullable File dataDirectory,
            int port,
            int electionPort,
            int quorumPort,
            boolean deleteDataDirectoryOnClose,
            int serverId,
            int tickTime,
            int maxClientCnxns,
            @Nullable Map<String, Object> customProperties) {
        this(
                dataDirectory,
                port,
                electionPort,
                quorumPort,
                deleteDataDirectoryOnClose,
                serverId,
                tickTime,
                maxClientCnxns,
                customProperties,
                null);
    }

    /// @param customProperties keys of `zoo.cfg`
    public InstanceSpec(
            @Nullable File dataDirectory,
            int port,
            int electionPort,
            int quorumPort,
            boolean deleteDataDirectoryOnClose,
            int serverId,
            int tickTime,
            int maxClientCnxns,
            @Nullable Map<String, Object> customProperties,
            @Nullable String hostname) {
        this.dataDirectory = dataDirectory;
        this.port = Math.max(0, port);
        this.electionPort = electionPort;
        this.quorumPort = quorumPort;
        this.deleteDataDirectoryOnClose = deleteDataDirectoryOnClose;
        this.serverId = serverId < 0 ? LAST_ID.incrementAndGet() : serverId;
        this.tickTime = tickTime;
        this.maxClientCnxns = maxClientCnxns;
        this.customProperties = customProperties == null ? Map.of() : Map.copyOf(customProperties);
        this.hostname = Objects.requireNonNullElse(hostname, "127.0.0.1");
    }

    /// With all defaults.
    public static InstanceSpec newInstanceSpec() {
        return new InstanceSpec(null, -1, -1, -1, true, -1);
    }

    /// The next default id is 1.
    public static void reset() {
        LAST_ID.set(0);
    }

    /// A port that was free a moment ago. Prefer -1, with which nobody else can take it meanwhile.
    public static int getRandomPort() {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException("there is no free port", e);
        }
    }

    public synchronized int getPort() {
        if (port == 0) {
            port = getRandomPort();
        }
        return port;
    }

    /// 0 if the server may choose.
    synchronized int wantedPort() {
        return port;
    }

    synchronized void boundTo(int chosen) {
        port = chosen;
    }

    public synchronized File getDataDirectory() {
        if (dataDirectory == null) {
            try {
                dataDirectory = Files.createTempDirectory("quorate-test-").toFile();
            } catch (IOException e) {
                throw new UncheckedIOException("cannot create a temporary directory", e);
            }
        }
        return dataDirectory;
    }

    /// Its server could not start. Deletes only an empty directory: data in it may be those of a running server.
    void abandon() {
        if (deleteDataDirectoryOnClose) {
            boolean unused = getDataDirectory().delete();
        }
    }

    /// Its server is closed.
    void cleanUp() throws IOException {
        Path directory = getDataDirectory().toPath();
        if (deleteDataDirectoryOnClose && Files.exists(directory)) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toArray(Path[]::new)) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }

    public String getConnectString() {
        return hostname + ":" + getPort();
    }

    public int getServerId() {
        return serverId;
    }

    public int getElectionPort() {
        return electionPort;
    }

    public int getQuorumPort() {
        return quorumPort;
    }

    public int getTickTime() {
        return tickTime;
    }

    public int getMaxClientCnxns() {
        return maxClientCnxns;
    }

    public boolean deleteDataDirectoryOnClose() {
        return deleteDataDirectoryOnClose;
    }

    public Map<String, Object> getCustomProperties() {
        return customProperties;
    }

    public String getHostname() {
        return hostname;
    }

    /// By where clients connect. One that has no port yet is equal only to itself.
    @Override
    public boolean equals(@Nullable Object other) {
        if (this == other) {
            return true;
        }
        return other instanceof InstanceSpec
                && wantedPort() != 0
                && wantedPort() == ((InstanceSpec) other).wantedPort()
                && hostname.equals(((InstanceSpec) other).hostname);
    }

    /// Without the port, which may come later.
    @Override
    public int hashCode() {
        return hostname.hashCode();
    }

    @Override
    public String toString() {
        return "InstanceSpec[server " + serverId + " at " + hostname + ":" + wantedPort() + "]";
    }
}
