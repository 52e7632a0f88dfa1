package io.quorate.benchmark.floor;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/// Starts a floor server with the ports, members and data directory of a `zoo.cfg`, and runs until it is killed.
/// Server 1 leads, without an election.
public final class FloorMain {
    private static final String MEMBER = "server.";
    private static final int LEADER = 1;

    private FloorMain() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        var config = new Properties();
        try (var in = Files.newInputStream(Path.of(arguments[0]))) {
            config.load(in);
        }
        Path data = Path.of(config.getProperty("dataDir"));
        InetSocketAddress clients = local(config.getProperty("clientPort"));
        int members = (int) config.stringPropertyNames().stream()
                .filter(key -> key.startsWith(MEMBER))
                .count();
        var log = new FlushedLog(data.resolve("floor.log"));
        try (var server =
                FloorServer.listen(clients, members == 0 ? new Leader(log) : join(config, members, data, log))) {
            server.serve();
        }
    }

    private static Role join(Properties config, int members, Path data, Log log)
            throws IOException, InterruptedException {
        InetSocketAddress leader = local(config.getProperty(MEMBER + LEADER).split(":", -1)[1]);
        if (Integer.parseInt(Files.readString(data.resolve("myid")).strip()) != LEADER) {
            return new Follower(leader, log);
        }
        try (ServerSocketChannel listening = ServerSocketChannel.open().bind(leader)) {
            return Leader.of(listening, members - 1, log);
        }
    }

    private static InetSocketAddress local(String port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(port));
    }
}
