package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ErrorCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.tree.Tree;
import io.quorate.tree.Znode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Random schedules of requests, handovers, crashes, pauses and broken links, with held clients. No connection sees
/// a reply or a watch event twice, out of order, or not at all.
class HeldSchedulesTest {
    private static final int STEPS = 4000;

    @Test
    void heldClientsSeeEverythingOnceAndInOrder() {
        run(3, 10);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void heldClientsSeeEverythingOnceAndInOrderInManySchedules(int size) {
        run(size, 500);
    }

    private static void run(int size, int seeds) {
        List<Effect.HoldEnded> holds = new ArrayList<>();
        for (int seed = 1; seed <= seeds; seed++) {
            Schedule schedule = new Schedule(size, seed);
            schedule.run();
            schedule.ensemble.reports(Effect.HoldEnded.class).forEach(each -> holds.add(each.report()));
        }
        assertThat(holds).filteredOn(hold -> hold.kept() > 0).hasSizeGreaterThan(5 * seeds);
        assertThat(holds).filteredOn(hold -> hold.resentWrites() > 0).hasSizeGreaterThan(seeds);
    }

    private static final class Schedule {
        private final int seed;
        private final Random random;
        private final TestEnsemble ensemble;

        /// Each client has one connection. A lost one is replaced by a new client.
        private final TestClient[] active = new TestClient[4];

        private TestEnsemble.@Nullable Server frozen;

        Schedule(int size, int seed) {
            this.seed = seed;
            ensemble = new TestEnsemble(size, seed * 31L + size);
            random = ensemble.random;
            ensemble.failover = new FailoverSettings(5000, 160);
            ensemble.recentTxns = 5 + random.nextInt(40);
            ensemble.diskSlowness = 1 + random.nextInt(10);
        }

        void run() {
            ensemble.startServing();
            for (int i = 0; i < STEPS; i++) {
                ensemble.step();
                int roll = random.nextInt(1000);
                if (roll < 16) {
                    disturb(roll);
                } else if (roll < 120) {
                    request(random.nextInt(active.length));
                }
            }
            repair();
            ensemble.run(3000);
            ensemble.await(() -> ensemble.allServe() && ensemble.haveSameState(), 150);
            ensemble.clients.forEach(this::check);
        }

        private long anyServer() {
            return 1L + random.nextInt(ensemble.servers.size());
        }

        private void disturb(int roll) {
            long id = anyServer();
            if (roll < 1) {
                repair();
                ensemble.crash(id);
            } else if (roll < 2) {
                repair();
                frozen = ensemble.server(id);
                frozen.freeze();
            } else if (roll < 4) {
                ensemble.network.block(id, anyServer());
            } else if (roll < 6) {
                ensemble.network.breakLinksOf(id);
            } else if (roll < 10) {
                ensemble.requestHandOver(id, anyServer());
            } else {
                repair();
            }
        }

        private void repair() {
            ensemble.heal();
            ensemble.startCrashedServers();
            if (frozen != null) {
                frozen.thaw();
                frozen = null;
            }
        }

        private void request(int slot) {
            TestClient client = active[slot];
            if (client == null || client.hasLostConnection()) {
                active[slot] = ensemble.connectingClient(anyServer(), SessionId.NONE, 2000);
            } else if (client.isConnected() && client.lastXid() == 0) {
                client.watchAll();
            } else if (client.isConnected()) {
                switch (random.nextInt(4)) {
                    case 0 -> client.sync();
                    case 1 -> client.exists("/");
                    default -> client.create();
                }
            }
        }

        private void check(TestClient client) {
            String context = "seed " + seed;
            assertThat(client.acknowledged)
                    .as(context)
                    .allMatch(path -> ensemble.tree(1).find(path) != null);
            List<ServerMessage.Reply> replies = client.replies();
            assertThat(replies.stream().map(ServerMessage.Reply::xid).toList())
                    .as(context)
                    .isEqualTo(IntStream.rangeClosed(1, client.isConnected() ? client.lastXid() : replies.size())
                            .boxed()
                            .toList());
            assertThat(replies).as(context).noneMatch(reply -> reply.error() == ErrorCode.NODE_EXISTS);
            if (!replies.isEmpty()) {
                assertThat(client.received.stream()
                                .filter(ServerMessage.Notification.class::isInstance)
                                .map(event -> ((ServerMessage.Notification) event).path())
                                .toList())
                        .as(context)
                        .isEqualTo(createdBetween(replies.getFirst().zxid(), lastZxidOf(client)));
            }
        }

        private static Zxid lastZxidOf(TestClient client) {
            return client.received.getLast() instanceof ServerMessage.Notification event
                    ? event.zxid()
                    : client.replies().getLast().zxid();
        }

        private List<String> createdBetween(Zxid after, Zxid upTo) {
            Tree tree = ensemble.tree(1);
            Map<Long, String> created = new TreeMap<>();
            for (TestClient client : ensemble.clients) {
                for (String path : client.createdPaths()) {
                    Znode znode = tree.find(path);
                    if (znode != null
                            && znode.stat().czxid() > after.value()
                            && znode.stat().czxid() <= upTo.value()) {
                        created.put(znode.stat().czxid(), path);
                    }
                }
            }
            return List.copyOf(created.values());
        }
    }
}
