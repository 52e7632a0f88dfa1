package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.EventType;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.tree.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// An operator restores an older snapshot, on a standalone server and in an ensemble.
class RestorationTest {
    private static final int EPHEMERAL = 1;

    private TestEnsemble ensemble = new TestEnsemble(1, 3);

    /// Connects and waits until the session is accepted or reported as expired.
    private void connect(TestClient client, long to) {
        int received = client.received.size();
        client.connect(ensemble.server(to));
        ensemble.await(() -> client.received.size() > received, 5);
    }

    private TestClient startThreeAndCreate(String path) {
        ensemble = new TestEnsemble(3, 5);
        ensemble.startServing();
        TestClient writer = ensemble.connectedClient("writer", 1);
        ensemble.create(writer, path, 0);
        return writer;
    }

    private void restore(long server, Tree tree) {
        ensemble.server(server).post(new Event.RestoreRequested(tree));
    }

    private static List<String> children(Tree tree) {
        List<String> paths = new ArrayList<>();
        tree.znodes().forEachRemaining(znode -> paths.add(znode.path()));
        return paths.stream()
                .filter(path -> !path.isEmpty() && !path.startsWith("/zookeeper"))
                .toList();
    }

    @Test
    void restoreDiscardsLaterWritesAndGetsTheHighestZxid() {
        ensemble.startServing();
        TestClient writer = ensemble.connectedClient("writer", 1);
        ensemble.create(writer, "/kept", 0);
        Tree before = ensemble.tree(1);
        ensemble.create(writer, "/lost", 0);
        Zxid last = ensemble.tree(1).zxid();

        restore(1, before);
        assertThat(writer.isConnected())
                .as("no client is served during the restore")
                .isFalse();
        ensemble.awaitAllServing();
        assertThat(children(ensemble.tree(1))).containsExactly("/kept");
        assertThat(ensemble.tree(1).digest()).isEqualTo(before.digest());
        assertThat(ensemble.tree(1).zxid()).as("zxids do not go back").isGreaterThan(last);

        ensemble.restart(1);
        ensemble.awaitAllServing();
        assertThat(children(ensemble.tree(1))).as("after a restart").containsExactly("/kept");
    }

    @Test
    void sessionsSurviveUnlessTheirEphemeralsChange() {
        ensemble.startServing();
        TestClient keeper = ensemble.connectedClient("keeper", 1);
        ensemble.create(keeper, "/lock", EPHEMERAL);
        TestClient releaser = ensemble.connectedClient("releaser", 1);
        ensemble.create(releaser, "/released", EPHEMERAL);
        Tree before = ensemble.tree(1);
        releaser.send(new Request.Delete("/released", -1));
        TestClient newcomer = ensemble.connectedClient("newcomer", 1);
        TestClient locker = ensemble.connectedClient("locker", 1);
        ensemble.create(locker, "/taken", EPHEMERAL);

        restore(1, before);
        ensemble.awaitAllServing();
        for (TestClient client : List.of(keeper, releaser, newcomer, locker)) {
            connect(client, 1);
        }
        assertThat(keeper.expired).isZero();
        assertThat(newcomer.expired).as("owned nothing before, and nothing now").isZero();
        assertThat(releaser.expired).as("would own a znode that it has deleted").isOne();
        assertThat(locker.expired)
                .as("would assume a lock that no longer exists")
                .isOne();
        assertThat(children(ensemble.tree(1))).containsExactly("/lock");
    }

    @Test
    void watchesFireAfterARestore() {
        ensemble.startServing();
        TestClient watcher = ensemble.connectedClient("watcher", 1);
        ensemble.create(watcher, "/config", 0);
        Tree before = ensemble.tree(1);
        ensemble.create(watcher, "/other", 0);
        long seen = ensemble.tree(1).zxid().value();

        restore(1, before);
        ensemble.awaitAllServing();
        connect(watcher, 1);
        watcher.send(new Request.SetWatches(
                OpCode.SET_WATCHES, seen, List.of("/config"), List.of(), List.of("/config"), List.of(), List.of()));
        assertThat(watcher.received)
                .filteredOn(ServerMessage.Notification.class::isInstance)
                .extracting(message -> ((ServerMessage.Notification) message).type())
                .containsExactlyInAnyOrder(EventType.DATA_CHANGED, EventType.CHILDREN_CHANGED);
    }

    @Test
    void aLeaderBringsTheWholeEnsembleToTheRestoredState() {
        TestClient writer = startThreeAndCreate("/kept");
        long leader = ensemble.leaderId();
        Tree before = ensemble.tree(leader);
        ensemble.create(writer, "/lost", 0);

        restore(leader, before);
        ensemble.await(() -> ensemble.allServe() && children(ensemble.tree(1)).equals(List.of("/kept")), 20);
        for (long server = 1; server <= 3; server++) {
            assertThat(children(ensemble.tree(server))).containsExactly("/kept");
            assertThat(ensemble.tree(server).digest()).isEqualTo(before.digest());
        }
        connect(writer, 1);
        assertThat(writer.expired).isOne();
    }

    /// A lock's fencing token is a zxid, so it must not fall when an ensemble is replaced.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void zxidsContinueAfterThoseOfALaterEpochInTheSnapshot(boolean allCrash) {
        ensemble = new TestEnsemble(3, 5);
        ensemble.startServing();
        TestEnsemble.Server leader = Objects.requireNonNull(ensemble.leader());
        Zxid newest = Zxid.of(9, 1);
        Tree snapshot = Tree.initial()
                .apply(
                        new TxnHeader(SessionId.NONE, 0, newest, 0),
                        new Txn.SetData(OpCode.SET_DATA, "/", new byte[0], 1))
                .tree();
        // Only a znode has that zxid.
        leader.post(new Event.RestoreRequested(snapshot.withZxid(Zxid.of(1, 1))));
        ensemble.await(leader.disk::isIdle, 5);
        if (allCrash) {
            ensemble.restart(1, 2, 3);
        }
        ensemble.run(500);
        ensemble.awaitAllServing();

        if (allCrash) {
            ensemble.create(ensemble.connectedClient("writer", 1), "/new", 0);
        }
        assertThat(ensemble.tree(1).zxid()).isGreaterThan(newest);
    }

    /// The leader crashes after it has saved the snapshot, but before any follower has it. The snapshot's own
    /// zxid is of a later epoch than the followers' history.
    @Test
    void failedRestoreDoesNotReappear() {
        TestClient writer = startThreeAndCreate("/kept");
        TestEnsemble.Server leader = Objects.requireNonNull(ensemble.leader());
        assertThat(leader.id.value()).isNotEqualTo(1);
        leader.post(new Event.RestoreRequested(Tree.initial().withZxid(Zxid.of(9, 1))));
        ensemble.await(leader.disk::isIdle, 5);
        assertThat(children(leader.disk.base())).isEmpty();
        ensemble.crash(leader.id.value());
        ensemble.await(() -> ensemble.leader() != null, 20);
        ensemble.await(() -> ensemble.status(1).serving(), 20);
        connect(writer, 1);
        ensemble.create(writer, "/since", 0);

        ensemble.start(leader.id.value());
        ensemble.awaitAllServing();
        for (long server = 1; server <= 3; server++) {
            assertThat(children(ensemble.tree(server))).containsExactly("/kept", "/since");
        }
    }

    @Test
    void followerRejectsARestore() {
        TestClient writer = startThreeAndCreate("/kept");
        long leader = ensemble.leaderId();
        restore(leader == 1 ? 2 : 1, Tree.initial());
        ensemble.run(500);
        assertThat(children(ensemble.tree(leader))).containsExactly("/kept");
        assertThat(writer.isConnected()).isTrue();
    }
}
