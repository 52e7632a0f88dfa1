package io.quorate.acceptance.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.client.Coordinator;
import io.quorate.client.Failure;
import io.quorate.client.Guard;
import io.quorate.client.RequestException;
import io.quorate.client.ZnodeValue;
import io.quorate.client.Znodes;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.zookeeper.ZooDefs;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;

/// Reads and writes without a lease.
@MethodSource("flavorsOfProfile")
final class ZnodesTest extends OnBothServers {
    private static final ZnodeValue FIRST = ZnodeValue.of("first-data");
    private static final ZnodeValue SECOND = ZnodeValue.of("second-data");

    private static ZnodeValue longer(Optional<ZnodeValue> old) {
        return ZnodeValue.of(old.map(ZnodeValue::text).orElse("") + "+");
    }

    @Test
    void znodesBelowAMissingChrootOutlastASession() throws Exception {
        FaultyLink link = link();
        Znodes znodes = closing(builder(link.proxy.address() + path).connect()).znodes();
        assertThat(znodes.read("/a")).isEmpty();
        assertThat(znodes.list("/")).isEmpty();
        assertThat(znodes.create("/a/c/d", FIRST)).isTrue();

        link.endSession();
        assertThat(znodes.create("/a/c/d", SECOND)).isFalse();
        znodes.set("/a/b", FIRST);
        znodes.set("/a/b", ZnodeValue.of(new byte[1_000_000]));

        assertThat(znodes.read("/a/c/d")).contains(FIRST);
        assertThat(znodes.read("/a/b").map(ZnodeValue::version)).contains(1);
        assertThat(znodes.read("/a/b").orElseThrow().asByteBuffer())
                .isEqualTo(ByteBuffer.allocate(1_000_000))
                .matches(ByteBuffer::isReadOnly);
        assertThat(znodes.list("/a")).containsExactly("b", "c");
        assertThatExceptionOfType(RequestException.class)
                .isThrownBy(() -> znodes.set("/a", ZnodeValue.of(new byte[2_000_000])))
                .withMessageContaining("jute.maxbuffer");
        assertThatIllegalArgumentException().isThrownBy(() -> znodes.deleteTree("/"));
        assertThat(znodes.deleteTree("/a")).isTrue();
        assertThat(znodes.deleteTree("/a")).isFalse();
        assertThat(children(path)).isEmpty();
    }

    @Test
    void concurrentUpdatesAreEachAppliedOnce() throws Exception {
        List<Znodes> clients = List.of(connect().znodes(), connect().znodes());
        var updates = IntStream.range(0, 12)
                .mapToObj(i -> Pending.of(() -> clients.get(i % 2).update(path, ZnodesTest::longer)))
                .toList();

        assertThat(updates.stream().map(update -> update.result().join()))
                .doesNotHaveDuplicates()
                .allMatch(value -> value.text().length() == value.version() + 1);
        assertThat(curator.getData().forPath(path)).hasSize(12);
    }

    @Test
    void aWriteWhoseReplyIsLostIsNotRepeated() throws Exception {
        FaultyLink link = link();
        Znodes znodes = connect(link).znodes();

        link.loseReplyTo(FIRST.text());
        assertRejected(Failure.CONNECTION_LOSS, () -> znodes.create(path, FIRST));
        link.loseReplyTo(SECOND.text());
        znodes.set(path, SECOND);
        link.loseReplyTo(SECOND.text());
        assertRejected(Failure.CONNECTION_LOSS, () -> znodes.update(path, ZnodesTest::longer));

        assertThat(curator.getData().forPath(path)).isEqualTo(bytes("second-data+"));
        assertThat(curator.checkExists().forPath(path).getVersion()).isEqualTo(2);
    }

    @Test
    void aCallerWhoseRequestIsLostDoesNotWinWhatAnotherHasClaimed() throws Exception {
        FaultyLink link = link();
        Coordinator coordinator = connect(link);
        Znodes znodes = coordinator.znodes();
        Guard guard = closing(coordinator.lock(path + "-lock").acquire()).guard();
        Znodes other = connect().znodes();
        Runnable create = () -> assertThat(
                        Pending.of(() -> other.create(path, FIRST)).result().join())
                .isTrue();
        Runnable delete = () -> assertThat(
                        Pending.of(() -> other.deleteTree(path)).result().join())
                .isTrue();
        // Of the requests that name the znode, only a delete has "any version" behind its path.
        String deleteRequest = path + "\u00ff";
        List<ThrowingCallable> creates = List.of(
                () -> znodes.create(path, FIRST),
                () -> znodes.transaction().create(path, FIRST).commit(),
                () -> guard.create(path, FIRST.bytes()));
        List<ThrowingCallable> deletes = List.of(
                () -> znodes.deleteTree(path),
                () -> znodes.transaction().delete(path).commit(),
                () -> guard.delete(path));

        for (int i = 0; i < creates.size(); i++) {
            link.loseRequest(FIRST.text(), create);
            assertRejected(Failure.CONNECTION_LOSS, creates.get(i));
            link.loseRequest(deleteRequest, delete);
            assertRejected(Failure.CONNECTION_LOSS, deletes.get(i));
        }
    }

    @Test
    void ofTwoCallersThatDeleteATreeOnlyOneIsToldSo() throws Exception {
        List<Znodes> clients = List.of(connect().znodes(), connect().znodes());
        for (int round = 0; round < 20; round++) {
            clients.getFirst().set(path + "/child", FIRST);

            var deletions = clients.stream()
                    .map(client -> Pending.of(() -> client.deleteTree(path)))
                    .toList();

            assertThat(deletions).map(deletion -> deletion.result().join()).containsExactlyInAnyOrder(true, false);
        }
    }

    @Test
    void anUpdateThatHasLostItsConflictWithTheReplyIsTriedAgain() throws Exception {
        FaultyLink link = link();
        Znodes other = connect().znodes();
        other.set(path, FIRST);
        link.loseReplyTo(FIRST.text());

        ZnodeValue written = connect(link).znodes().update(path, old -> {
            if (old.equals(Optional.of(FIRST))) {
                Pending.of(() -> other.update(path, _ -> SECOND)).result().join();
            }
            return longer(old);
        });

        assertThat(written.text()).isEqualTo("second-data+");
    }

    @Test
    void aDeletionGoesOnAfterALostReplyAndStopsAtAnAcl() throws Exception {
        FaultyLink link = link();
        Znodes znodes = connect(link).znodes();
        for (int i = 0; i < 10; i++) {
            znodes.set(path + "/open/" + i + "/leaf", FIRST);
        }
        znodes.set(path + "/closed/kept/leaf", FIRST);
        var _ = curator.setACL().withACL(ZooDefs.Ids.READ_ACL_UNSAFE).forPath(path + "/closed");

        link.loseReplyTo("/5/leaf");
        assertThat(znodes.deleteTree(path + "/open")).isTrue();
        assertRejected(Failure.NO_AUTH, () -> znodes.deleteTree(path));
        assertRejected(Failure.NO_AUTH, () -> znodes.set(path + "/closed/new", FIRST));
        assertRejected(Failure.NO_AUTH, () -> znodes.create(path + "/closed/new", FIRST));
        assertThat(znodes.create(path + "/closed/kept", FIRST)).isFalse();

        assertThat(children(path)).containsExactly("closed");
        assertThat(znodes.read(path + "/closed/kept/leaf")).contains(FIRST);
    }
}
