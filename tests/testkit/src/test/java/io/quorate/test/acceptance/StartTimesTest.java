package io.quorate.test.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.test.Zk;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.curator.test.TestingCluster;
import org.apache.curator.test.TestingServer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Prints the table of `docs/testing.md`: the time from the start of servers to a client's first create.
@Tag("long")
final class StartTimesTest {
    private static final int JVMS = 3;
    private static final int STARTS = 12;

    private record Started(String connectString, AutoCloseable servers) {}

    @Test
    void besideCurators(@TempDir Path folder) throws Exception {
        for (String servers : List.of("1", "3")) {
            for (String kind : List.of("Zk", "shaped", "Curator")) {
                var cold = new ArrayList<Integer>();
                var warm = new ArrayList<Integer>();
                for (int jvm = 0; jvm < JVMS; jvm++) {
                    List<Integer> millis = Programs.java(folder, StartTimesTest.class, kind, servers)
                            .lines()
                            .filter(line -> line.matches("\\d+"))
                            .map(Integer::valueOf)
                            .toList();
                    assertThat(millis).hasSize(STARTS);
                    cold.add(millis.getFirst());
                    warm.addAll(millis.subList(1, STARTS));
                }
                System.out.printf(
                        "%s, %s servers: cold %d ms, warm %d ms%n", kind, servers, median(cold), median(warm));
            }
        }
    }

    private static int median(List<Integer> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }

    static void main(String[] arguments) throws Exception {
        for (int i = 0; i < STARTS; i++) {
            long began = System.nanoTime();
            Started started = start(arguments[0], Integer.parseInt(arguments[1]));
            var connected = new CountDownLatch(1);
            var client = new ZooKeeper(started.connectString(), 20_000, event -> {
                if (event.getState() == KeeperState.SyncConnected) {
                    connected.countDown();
                }
            });
            connected.await();
            client.create("/first", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            System.out.println(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began));
            client.close();
            started.servers().close();
        }
        System.exit(0);
    }

    private static Started start(String kind, int servers) throws Exception {
        if (kind.equals("Zk")) {
            Zk zk = Zk.start(servers);
            return new Started(zk.connectString(), zk);
        }
        if (kind.equals("shaped")) {
            var ours = new io.quorate.test.curator.TestingCluster(servers);
            ours.start();
            return new Started(ours.getConnectString(), ours);
        }
        if (servers == 1) {
            var server = new TestingServer();
            return new Started(server.getConnectString(), server);
        }
        var cluster = new TestingCluster(servers);
        cluster.start();
        return new Started(cluster.getConnectString(), cluster);
    }
}
