package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.SessionId;
import io.quorate.protocol.client.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The leader's window is tiny here, so that a few writes saturate it.
final class FairWritesTest {
    private final TestEnsemble ensemble = new TestEnsemble(3, 1);
    private final List<SessionId> proposed = new ArrayList<>();
    private long leader;
    private long follower;

    @BeforeEach
    void start() {
        ensemble.tickMillis = 1000;
        ensemble.maxBacklogBytes = 2048;
        ensemble.failover = FailoverSettings.DEFAULT;
        ensemble.startServing();
        leader = ensemble.leaderId();
        follower = leader % 3 + 1;
        ensemble.onEffect = (server, effect) -> {
            if (server.id.value() == leader
                    && effect instanceof Effect.Append(var txn)
                    && txn.header().cxid() > 0) {
                proposed.add(txn.header().session());
            }
        };
    }

    private TestClient client(String address, long server) {
        TestClient client = ensemble.client("c" + ensemble.clients.size());
        client.address = address;
        client.timeoutMillis = 12_000;
        ensemble.connect(client, server);
        return client;
    }

    private void awaitReplies() {
        ensemble.await(() -> ensemble.clients.stream().allMatch(client -> client.inFlight() == 0), 10);
    }

    @Test
    void oneConnectionGetsAsManyWritesAsNineOnAllServers() {
        List<TestClient> noisy = IntStream.range(0, 9)
                .mapToObj(i -> client("10.0.0.1", 1 + i % 3))
                .toList();
        TestClient other = client("10.0.0.2", follower);

        noisy.forEach(client -> client.createMany(30));
        other.createMany(60);
        ensemble.network.deliverOneTrip();
        awaitReplies();

        assertThat(proposed.subList(0, 100)).filteredOn(other.session::equals).hasSizeBetween(45, 55);
        assertThat(ensemble.clients).allMatch(client -> client.acknowledged.equals(client.createdPaths()));
    }

    @Test
    void theOnlyWriterDoesNotWait() {
        client("10.0.0.1", leader).createMany(20);

        assertThat(proposed).hasSize(20);
    }

    @Test
    void theBacklogOfTheOnlyWriterStaysWithItsSession() {
        TestClient importer = client("10.0.0.1", leader);
        TestClient other = client("10.0.0.1", leader);
        for (int i = 0; i < 60; i++) {
            importer.send(new Request.SetData("/", new byte[20_000], -1));
        }
        other.create();
        ensemble.await(() -> proposed.size() == 61, 10);

        assertThat(proposed.indexOf(other.session)).isLessThan(5);
    }

    @Test
    void aSessionGetsATurnAfterASixthOfItsTimeout() {
        client("10.0.0.2", leader);
        TestClient noisy = client("10.0.0.1", leader);
        ensemble.stuckDisks.addAll(List.of(1L, 2L, 3L));

        noisy.createMany(10);
        ensemble.run(1900);
        int before = proposed.size();
        ensemble.run(100);
        assertThat(proposed).hasSize(before + 1);
    }

    @Test
    void writesThroughAZooKeeperServerKeepTheirOrder() {
        ensemble.txns.put(follower, new TxnLimits(1 << 20, 0, 1 << 20));
        ensemble.restart(follower);
        ensemble.awaitAllServing();
        TestClient noisy = client("10.0.0.1", follower);
        TestClient quiet = client("10.0.0.2", follower);

        noisy.createMany(30);
        quiet.create();
        ensemble.network.deliverOneTrip();
        awaitReplies();

        assertThat(proposed).hasSize(31).endsWith(quiet.session);
    }

    @Test
    void waitingWritesAreNotRepeatedWhenTheirServerReturnsToTheSameLeader() {
        client("10.0.0.2", follower);
        TestClient noisy = client("10.0.0.1", follower);
        noisy.createMany(500);
        ensemble.network.deliverOneTrip();

        ensemble.network.breakLinksOf(follower);
        awaitReplies();
        ensemble.run(1000);

        assertThat(proposed).hasSize(500);
        assertThat(noisy.acknowledged).isEqualTo(noisy.createdPaths());
    }

    @Test
    void waitingWritesOfAHeldClientGoToTheNextLeaderOnceAndInOrder() {
        client("10.0.0.2", follower);
        TestClient noisy = client("10.0.0.1", follower);
        noisy.createMany(50);
        ensemble.network.deliverOneTrip();
        assertThat(proposed).hasSizeBetween(1, 10);

        ensemble.crash(leader);
        awaitReplies();

        assertThat(noisy.acknowledged).isEqualTo(noisy.createdPaths());
        assertThat(noisy.connects).isOne();
    }
}
