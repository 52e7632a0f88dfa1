package io.quorate.acceptance.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.client.Coordinator;
import io.quorate.client.Election;
import io.quorate.client.Failure;
import io.quorate.client.Guard;
import io.quorate.client.Lease;
import io.quorate.client.LeaseLostException;
import io.quorate.client.RequestException;
import io.quorate.client.Transaction;
import io.quorate.client.ZnodeValue;
import io.quorate.client.Znodes;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;

/// Several changes at once, and the calls of `Znodes` under a lease.
@MethodSource("flavorsOfProfile")
final class TransactionsTest extends OnBothServers {
    private static final ZnodeValue FIRST = ZnodeValue.of("first-data");
    private static final ZnodeValue SECOND = ZnodeValue.of("second-data");

    private Coordinator inChroot(String address) throws InterruptedException {
        return closing(builder(address + path).connect());
    }

    @Test
    void aHolderCanDoWhatOthersCan() throws Exception {
        Coordinator coordinator = inChroot(server.address());
        Guard guard = closing(coordinator.lock("/locks/a").acquire()).guard();

        guard.set("/data/a/b", FIRST);
        guard.set("/data/a/b", SECOND);
        assertThat(guard.create("/data/c/d", FIRST)).isTrue();
        assertThat(guard.create("/data/c/d", SECOND)).isFalse();
        assertThat(guard.update("/data/c/d", _ -> SECOND).version()).isEqualTo(1);

        assertThat(guard.read("/data/a/b").map(ZnodeValue::version)).contains(1);
        assertThat(guard.list("/data")).containsExactly("a", "c");
        assertThat(guard.deleteTree("/data")).isTrue();
        assertThat(guard.read("/data")).isEmpty();
        assertThat(coordinator.status().lastFailure()).isEmpty();
    }

    @Test
    void changesAreAppliedTogetherOrNotAtAll() throws Exception {
        Znodes znodes = inChroot(server.address()).znodes();
        znodes.set("/old", FIRST);
        Transaction stale = znodes.transaction().set("/new/a", FIRST).set("/old", SECOND, 7);

        assertThatExceptionOfType(RequestException.class)
                .isThrownBy(stale::commit)
                .withMessageEndingWith("BadVersion for /old");
        assertRejected(
                Failure.NODE_EXISTS, znodes.transaction().set("/new/a", FIRST).create("/old", FIRST)::commit);
        assertRejected(
                Failure.NO_NODE, znodes.transaction().set("/new/a", FIRST).delete("/missing")::commit);
        assertRejected(Failure.BAD_VERSION, znodes.transaction().check("/old", 1)::commit);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> znodes.transaction().check("/old", FIRST.version()));
        assertThat(znodes.list("/")).containsExactly("old");

        znodes.transaction()
                .check("/old", 0)
                .set("/new/a", FIRST)
                .create("/new/b", SECOND)
                .set("/new/a", SECOND)
                .delete("/old", 0)
                .commit();

        assertThat(znodes.list("/")).containsExactly("new");
        assertThat(znodes.read("/new/a")).contains(SECOND);
        assertThat(curator.checkExists().forPath(path + "/new/a").getCzxid())
                .isEqualTo(curator.checkExists().forPath(path + "/new/b").getCzxid());
    }

    @Test
    void aFormerHolderChangesNothing() throws Exception {
        Coordinator coordinator = inChroot(server.address());
        coordinator.znodes().set("/data/a", FIRST);
        List<ThrowingConsumer<Guard>> writes = List.of(
                guard -> guard.set("/data/a", SECOND),
                guard -> guard.create("/data/b", SECOND),
                guard -> guard.update("/data/a", _ -> SECOND),
                guard -> guard.deleteTree("/data"),
                guard -> guard.transaction()
                        .set("/data/a", SECOND)
                        .set("/data/b", SECOND)
                        .commit());

        for (ThrowingConsumer<Guard> write : writes) {
            try (Lease lease = coordinator.lock("/lock").acquire()) {
                curator.delete()
                        .forPath(path + "/lock/" + children(path + "/lock").getFirst());
                assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> write.acceptThrows(lease.guard()));
                assertThat(lease.awaitEnd(Duration.ZERO)).isTrue();
            }
        }

        assertThat(coordinator.znodes().list("/data")).containsExactly("a");
        assertThat(coordinator.znodes().read("/data/a")).contains(FIRST);
    }

    @Test
    void aGuardedWriteWhoseReplyIsLostIsAppliedOnce() throws Exception {
        FaultyLink link = link();
        Lease lease = closing(inChroot(link.proxy.address()).lock("/lock").acquire());
        Guard guard = lease.guard();
        guard.transaction()
                .set("/a", ZnodeValue.of(""))
                .set("/b", ZnodeValue.of(""))
                .commit();

        link.loseReplyTo(FIRST.text());
        guard.transaction().set("/a", FIRST).set("/b", FIRST).commit();
        link.loseReplyTo(SECOND.text());
        guard.setData("/a", SECOND.bytes());
        link.loseReplyTo(FIRST.text());
        assertRejected(Failure.CONNECTION_LOSS, guard.transaction().set("/a", FIRST, 2)::commit);

        assertThat(guard.read("/a").map(ZnodeValue::version)).contains(3);
        assertThat(lease.awaitEnd(Duration.ofMillis(1))).isFalse();
    }

    @Test
    void aLostRequestIsRepeatedAlthoughOthersHaveWrittenNearby() throws Exception {
        FaultyLink link = link();
        Znodes znodes = connect(link).znodes();
        Znodes other = connect().znodes();
        other.set(path + "/old", SECOND);

        link.loseRequest(FIRST.text(), () -> {});
        znodes.set(path + "/old", FIRST);
        link.loseRequest(
                FIRST.text(),
                () -> Pending.of(() -> other.create(path + "/new/sibling", SECOND))
                        .result()
                        .join());
        znodes.set(path + "/new/own", FIRST);

        assertThat(other.read(path + "/old").map(ZnodeValue::version)).contains(1);
        assertThat(other.read(path + "/new/own")).contains(FIRST);
    }

    @Test
    void aTransactionThatIsTooLargeSaysSo() throws Exception {
        Transaction large = connect().znodes().transaction();
        for (int i = 0; i < 1000; i++) {
            large.create(path + "/" + i, ZnodeValue.of(new byte[990]));
        }
        assertThatExceptionOfType(RequestException.class)
                .isThrownBy(large::commit)
                .withMessageContaining("jute.maxbuffer");
    }

    @Test
    void threadsThatShareAZnodeWasteNoTxn() throws Exception {
        Znodes znodes = connect().znodes();
        znodes.set(path, FIRST);
        long before = curator.checkExists().forPath(path).getMzxid();

        var writers = IntStream.range(0, 64)
                .mapToObj(i -> Pending.of(() -> znodes.update(path, _ -> ZnodeValue.of("" + i))))
                .toList();
        writers.forEach(writer -> writer.result().join());
        var setters = IntStream.range(0, 64)
                .mapToObj(_ -> Pending.of(() -> {
                    znodes.set(path, SECOND);
                    return true;
                }))
                .toList();
        setters.forEach(setter -> setter.result().join());

        var stat = curator.checkExists().forPath(path);
        assertThat(stat.getVersion()).isEqualTo(128);
        assertThat(stat.getMzxid() - before).isLessThanOrEqualTo(2 * 64 + 64);
    }

    @Test
    void anUpdateWhoseFunctionWaitsForAnotherIsOvertaken() throws Exception {
        Znodes znodes = connect().znodes();

        ZnodeValue written = znodes.update(
                path,
                old -> old.isPresent()
                        ? SECOND
                        : Pending.of(() -> znodes.update(path, _ -> FIRST))
                                .result()
                                .join());

        assertThat(written).isEqualTo(SECOND);
    }

    @Test
    void candidatesAreListedInTheOrderInWhichTheyLead() throws Exception {
        Election election = connect().election(path);
        assertThat(election.candidates()).isEmpty();
        Lease leader = election.campaign("c");
        var second = connect().election(path).campaignAsync("b");
        awaitContenders(2);
        var third = connect().election(path).campaignAsync("a");
        awaitContenders(3);

        assertThat(election.candidates()).containsExactly("c", "b", "a");
        leader.close();
        Lease next = second.join();
        assertThat(election.candidates()).containsExactly("b", "a");
        next.close();
        third.join().close();
    }

    @Test
    void theBuildersRequestTimeoutEndsCallsThatWaitInTurn() throws Exception {
        FaultyLink link = link();
        Znodes znodes = closing(builder(link.proxy.address())
                        .connectTimeout(PATIENCE)
                        .requestTimeout(Duration.ofMillis(100))
                        .connect())
                .znodes();
        link.proxy.disconnect();

        var updates = IntStream.range(0, 3)
                .mapToObj(_ -> Pending.of(() -> znodes.update(path, _ -> FIRST)))
                .toList();

        for (var update : updates) {
            assertThat(update.result())
                    .failsWithin(PATIENCE)
                    .withThrowableThat()
                    .withMessageContaining("no answer within 100 ms");
        }
    }
}
