package io.quorate.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// With a model of ZooKeeper's client, which shuffles its servers once and then takes them in turn.
final class RebalanceTest {
    private static final int RATE = 10;

    /// The first of a client's servers is its current one.
    private final List<List<Integer>> clients = new ArrayList<>();

    private final List<String> lines = new ArrayList<>();
    private final Random random = new Random(1);
    private int closes;
    private int closesAtPause;

    private final class ModelServer implements Rebalance.Server {
        private final int id;
        private final Set<Integer> closed = new HashSet<>();

        ModelServer(int id) {
            this.id = id;
        }

        @Override
        public String name() {
            return "server " + id;
        }

        @Override
        public Rebalance.Counts shed(int count) {
            List<Integer> own = at(id);
            List<Integer> movable =
                    own.stream().filter(client -> !closed.contains(client)).toList();
            List<Integer> chosen = movable.stream().limit(count).toList();
            closed.addAll(chosen);
            closes += chosen.size();
            disconnect(chosen);
            return new Rebalance.Counts(chosen.size(), own.size(), own.size() - movable.size(), 0, 0);
        }
    }

    private List<Integer> at(int server) {
        return IntStream.range(0, clients.size())
                .filter(i -> clients.get(i).getFirst() == server)
                .boxed()
                .toList();
    }

    private void disconnect(List<Integer> chosen) {
        chosen.forEach(client -> Collections.rotate(clients.get(client), -1));
    }

    private void connect(int count, int knownServers) {
        clients.clear();
        closes = 0;
        closesAtPause = 0;
        for (int i = 0; i < count; i++) {
            clients.add(new ArrayList<>(IntStream.range(0, knownServers).boxed().toList()));
            Collections.shuffle(clients.getLast(), random);
        }
    }

    private boolean rebalance(int servers) throws InterruptedException {
        lines.clear();
        return new Rebalance(
                        IntStream.range(0, servers).mapToObj(ModelServer::new).toList(), lines::add)
                .run(RATE, () -> {
                    assertThat(closes - closesAtPause).isLessThanOrEqualTo(RATE);
                    closesAtPause = closes;
                });
    }

    @Test
    void clientsBecomeEvenAfterARollingRestart() throws Exception {
        for (int servers : List.of(2, 3, 5, 7)) {
            for (int count : List.of(0, 1, 12, 20, 50, 100, 300, 1_000)) {
                connect(count, servers);
                IntStream.range(0, servers).forEach(server -> disconnect(at(server)));

                assertThat(rebalance(servers)).as("%s", lines).isTrue();
                assertThat(at(servers - 1)).hasSizeGreaterThanOrEqualTo(count / servers * 9 / 10 - 1);
            }
        }
    }

    @Test
    void itEndsSoonIfClientsDoNotKnowTheEmptyServer() throws Exception {
        for (int knownServers : List.of(1, 2)) {
            connect(1_000, knownServers);

            assertThat(rebalance(3)).isFalse();
            assertThat(closes).isEqualTo(30);
            assertThat(String.join("\n", lines)).contains("remain uneven", "connect strings");
        }
    }
}
