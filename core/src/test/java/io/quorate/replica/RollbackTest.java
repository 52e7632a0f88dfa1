package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.Progress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Servers that are started on an older copy of their data. The highest id leads at first.
final class RollbackTest {
    private static final GuardSettings HEALING = new GuardSettings(true, 0);
    private static final int LONG_ENOUGH_MILLIS = 25_000;
    private static final int ANNOUNCED_MILLIS = 500;

    private LockstepEnsemble ensemble = LockstepEnsemble.begun(3, HEALING);

    private TestDisk disk(long server) {
        return ensemble.server(server).disk;
    }

    private void write(long server, String path) {
        TestClient client = ensemble.open(server);
        client.create(path);
        ensemble.pass(ANNOUNCED_MILLIS);
        assertThat(client.acknowledged).containsExactly(path);
    }

    private void assertAllHave(String path) {
        ensemble.passUntil(ensemble::allServe);
        ensemble.pass(ANNOUNCED_MILLIS);
        for (long id : ensemble.servers.keySet()) {
            assertThat(ensemble.tree(id).find(path)).as("%s on %s", path, id).isNotNull();
            assertThat(ensemble.tree(id).digest()).isEqualTo(ensemble.tree(1).digest());
            assertThat(ensemble.status(id).rejoining()).isEqualTo(Rejoining.NONE);
        }
    }

    private void assertNothingKept() {
        ensemble.servers.keySet().forEach(id -> assertThat(disk(id).kept).isEmpty());
    }

    private void assertKeptBy(long server, String path) {
        assertThat(disk(server).kept).singleElement().matches(tree -> tree.find(path) != null);
        assertThat(ensemble.tree(server).find(path)).isNull();
    }

    /// Only servers 2 and 3 get `/kept`. Then server 2 goes back, and meets server 1.
    private void loseAWriteOnServer2(Runnable restore) {
        ensemble.kill(1);
        write(3, "/kept");
        ensemble.kill(2, 3);
        restore.run();
        ensemble.start(1, 2);
    }

    private void assertWaitsForServer3() {
        ensemble.pass(LONG_ENOUGH_MILLIS);
        assertThat(ensemble.leader()).isNull();
        assertThat(ensemble.status(2).rejoining().reason()).isEqualTo(Rejoin.OUTDATED);

        ensemble.start(3);
        assertThat(ensemble.passUntil(ensemble::allServe)).isLessThan(2000);
        assertAllHave("/kept");
        assertNothingKept();
    }

    // ---- noticed

    @Test
    void aCopyThatLacksTxnsElectsNoLeader() {
        Runnable restore = disk(2).copy();
        write(3, "/seen");
        loseAWriteOnServer2(restore);

        assertWaitsForServer3();
    }

    @Test
    void aCopyFromBeforeARestartElectsNoLeader() {
        ensemble.kill(2);
        Runnable restore = disk(2).copy();
        ensemble.startUntilServing(2);
        ensemble.pass(ANNOUNCED_MILLIS);
        loseAWriteOnServer2(restore);

        assertWaitsForServer3();
    }

    @Test
    void aServerThatIsCutOffFromTheLeaderStillLearnsHowFarTheOtherHasCome() {
        ensemble.partition(1, 3);
        ensemble.pass(LONG_ENOUGH_MILLIS);
        Runnable restore = disk(2).copy();
        write(3, "/kept");
        ensemble.kill(2, 3);
        restore.run();
        ensemble.heal();
        ensemble.start(2);

        assertWaitsForServer3();
    }

    @Test
    void theWaitDoesNotDelayALeaderThatReturnsAtOnce() {
        ensemble.kill(2);
        Runnable restore = disk(2).copy();
        ensemble.startUntilServing(2);
        ensemble.pass(ANNOUNCED_MILLIS);
        loseAWriteOnServer2(restore);
        ensemble.pass(300);

        ensemble.start(3);

        assertThat(ensemble.passUntil(ensemble::allServe)).isLessThan(2000);
    }

    @Test
    void aTxnVoidsALostPromiseWhileAVoterIsAbsent() {
        ensemble = LockstepEnsemble.begun(5, HEALING);
        Runnable restore = disk(2).copy();
        write(5, "/seen");
        // Server 3 may have helped server 1 to choose an epoch.
        ensemble.kill(1, 3);
        ensemble.startUntilServing(3);
        ensemble.kill(2);
        restore.run();
        Zxid before = ensemble.tree(5).zxid();
        ensemble.start(2);

        assertThat(ensemble.passUntilServing(2)).isLessThan(1000);
        assertThat(ensemble.tree(2).zxid()).isEqualTo(before.next());
    }

    // ---- not noticed in time

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theServerWithTheLostWritesKeepsThem(boolean hasEarlierTxns) {
        if (hasEarlierTxns) {
            write(3, "/earlier");
        }
        loseAWriteOnServer2(disk(2).copy());
        ensemble.passUntilServing(1, 2);

        ensemble.start(3);

        assertAllHave("/zookeeper");
        assertKeptBy(3, "/kept");
        ensemble.kill(3);
        ensemble.start(3);
        assertAllHave("/zookeeper");
        assertThat(disk(3).kept).hasSize(1);
    }

    @Test
    void lostWritesAreKeptAlsoIfTheQuorumNeedsTheirServer() {
        write(3, "/earlier");
        loseAWriteOnServer2(disk(2).copy());
        ensemble.passUntilServing(1, 2);
        write(1, "/later");
        ensemble.kill(1);

        ensemble.start(3);

        assertThat(ensemble.passUntilServing(2, 3)).isLessThan(2000);
        assertKeptBy(3, "/kept");
    }

    @Test
    void lostWritesAreKeptIfTheirZxidsHaveBeenUsedAgain() {
        write(3, "/earlier");
        Runnable restore = disk(2).copy();
        ensemble.kill(1, 2, 3);
        ensemble.startUntilServing(2, 3);
        write(3, "/kept");
        ensemble.kill(2, 3);
        restore.run();
        // The epoch gets a second leader.
        ensemble.leaders.clear();
        ensemble.startUntilServing(1, 2);
        write(1, "/later");
        write(1, "/last");
        assertThat(ensemble.status(1).epoch()).isEqualTo(disk(3).last().epoch());

        ensemble.start(3);

        assertAllHave("/later");
        assertKeptBy(3, "/kept");
    }

    /// Without healing, servers report no more than ZooKeeper does.
    @Test
    void aTruncationShowsTheLossUnderALeaderThatReportsNothing() {
        write(3, "/earlier");
        ensemble.guards = GuardSettings.OFF;
        loseAWriteOnServer2(disk(2).copy());
        ensemble.passUntilServing(1, 2);
        write(1, "/later");

        ensemble.guards = HEALING;
        ensemble.start(3);

        assertAllHave("/later");
        assertKeptBy(3, "/kept");
    }

    // ---- no rollback, or an intended one

    @Test
    void anUncommittedTxnIsTruncatedAsUsual() {
        write(3, "/earlier");
        TestClient client = ensemble.open(3);
        ensemble.partition(3, 1, 2);
        client.create("/uncommitted");
        ensemble.pass(100);
        ensemble.kill(3);
        ensemble.heal();
        ensemble.passUntilServing(1, 2);
        write(1, "/later");

        ensemble.start(3);

        assertAllHave("/later");
        assertThat(ensemble.lastSynchronization(3)).startsWith("trunc");
        assertNothingKept();
    }

    @ParameterizedTest
    @ValueSource(strings = {"123", "132", "213", "231", "312", "321"})
    void anEnsembleThatIsRestoredFromCopiesOfDifferentMomentsGoesOnFromTheNewest(String copyOrder) {
        List<Runnable> restores = new ArrayList<>();
        for (int i = 0; i < copyOrder.length(); i++) {
            write(3, "/before" + i);
            restores.add(disk(copyOrder.charAt(i) - '0').copy());
        }
        write(3, "/undone");
        ensemble.kill(1, 2, 3);
        restores.forEach(Runnable::run);

        for (long id = 1; id <= 3; id++) {
            ensemble.start(id);
            ensemble.pass(1000);
        }

        assertAllHave("/before2");
        assertThat(ensemble.tree(1).find("/undone")).isNull();
        assertNothingKept();
    }

    @Test
    void anEnsembleMayStartOnCopiesOfOneServersDirectory() {
        ensemble.kill(2);
        ensemble.startUntilServing(2);
        write(3, "/before");
        ensemble.kill(1, 2, 3);
        disk(2).roster = disk(1).roster;
        disk(2).progress = disk(1).progress;

        ensemble.startUntilServing(1, 2);
    }

    @Test
    void twoCopiesOfOneMomentNeedNoThird() {
        write(3, "/before");
        List<Runnable> restores = List.of(disk(1).copy(), disk(2).copy());
        write(3, "/undone");
        ensemble.kill(1, 2, 3);
        restores.forEach(Runnable::run);

        ensemble.startUntilServing(1, 2);
    }

    @Test
    void aCopyThatTheOperatorDeclaresIntendedVotes() {
        Runnable restore = disk(2).copy();
        write(3, "/seen");
        disk(2).declaredNew = true;
        loseAWriteOnServer2(restore);

        ensemble.passUntilServing(1, 2);
    }

    @Test
    void serversThatDoNotSyncTheirLogsGoOnAfterAPowerFailure() {
        write(3, "/synced");
        Zxid synced = disk(1).last();
        write(3, "/unsynced");
        ensemble.kill(1, 2, 3);
        for (long id = 1; id <= 2; id++) {
            disk(id).syncsLog = false;
            disk(id).loseTxnsAfter(synced);
        }

        ensemble.startUntilServing(1, 2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aServerThatHasLostItsProgressOrItsRosterVotes(boolean isRoster) {
        write(3, "/kept");
        ensemble.pass(2000);
        ensemble.kill(1, 2, 3);
        if (isRoster) {
            disk(2).roster = Roster.EMPTY;
        } else {
            disk(2).progress = Progress.NONE;
        }

        ensemble.startUntilServing(1, 2);
    }

    /// Its directory looks like that of a ZooKeeper from another ensemble.
    @Test
    void aServerThatHasLostItsProgressAndRosterWaits() {
        write(3, "/kept");
        ensemble.kill(1, 2, 3);
        disk(2).progress = Progress.NONE;
        disk(2).roster = Roster.EMPTY;

        ensemble.startAll();
        ensemble.passUntilServing(1, 3);
        ensemble.pass(5000);
        assertThat(ensemble.status(2).serving()).isFalse();

        ensemble.server(2).post(new Event.RejoinRequested());
        ensemble.passUntilServing(2);
    }

    // ---- how often marks are saved and sent

    private void writeSteadily(int millis, Runnable afterEach) {
        TestClient client = ensemble.open(3);
        for (int passed = 0; passed < millis; passed += 10) {
            client.create("/after-" + ensemble.tree(3).zxid());
            ensemble.pass(10);
            afterEach.run();
        }
    }

    /// On server 3. Each stands for 10 ms.
    private long txnsAfterSavedMarkOf(long server) {
        return ensemble.tree(3).zxid().value()
                - disk(3).progress.markOf(new ServerId(server)).zxid().value();
    }

    @Test
    void steadyWritesAreSavedLessOftenThanTheFirstOnesAfterAPause() {
        writeSteadily(3000, () -> {});
        List<Effect> effects = new ArrayList<>();
        ensemble.onEffect = (_, effect) -> effects.add(effect);

        writeSteadily(1000, () -> assertThat(txnsAfterSavedMarkOf(3)).isLessThanOrEqualTo(21));
        assertThat(effects).filteredOn(Effect.Progressed.class::isInstance).hasSizeBetween(3 * 5, 3 * 16);

        ensemble.pass(1000);
        assertThat(txnsAfterSavedMarkOf(3)).isZero();
        writeSteadily(200, () -> assertThat(txnsAfterSavedMarkOf(3)).isLessThanOrEqualTo(3));
    }

    @Test
    void anotherServersMarkIsSavedAsSoonAsItIsAnnounced() {
        write(3, "/first");

        writeSteadily(4000, () -> assertThat(txnsAfterSavedMarkOf(2)).isLessThanOrEqualTo(21));
    }

    @Test
    void aSharedMarkRevealsAnOlderCopy() {
        writeSteadily(1000, () -> {});
        Runnable restore = disk(2).copy();
        writeSteadily(200, () -> {});
        loseAWriteOnServer2(restore);

        assertWaitsForServer3();
    }

    @Test
    void marksAreAnnouncedAgainAsSoonAsAVoterMissesTxns() {
        writeSteadily(1000, () -> {});
        ensemble.partition(1, 3);
        Runnable restore = disk(2).copy();
        ensemble.open(3).create("/kept");
        ensemble.pass(200);
        ensemble.kill(2, 3);
        ensemble.heal();
        restore.run();
        ensemble.start(2);

        assertWaitsForServer3();
    }

    @Test
    void aFollowerThatHasMissedOnlyACommitIsNoOlderCopy() {
        TestClient client = ensemble.open(3);
        writeSteadily(1000, () -> {});
        client.create("/kept");
        ensemble.tripsUntil(() -> false, 1);
        ensemble.network.block(3, 1);
        ensemble.passUntil(() -> disk(2).progress
                .markOf(new ServerId(1))
                .zxid()
                .equals(ensemble.tree(3).zxid()));
        assertThat(ensemble.tree(1).find("/kept")).isNull();

        ensemble.kill(3);

        ensemble.passUntilServing(1, 2);
        assertThat(ensemble.tree(1).find("/kept")).isNotNull();
    }

    @Test
    void anIdleEnsembleAnnouncesNothing() {
        write(3, "/last");
        ensemble.pass(1000);
        List<Effect> effects = new ArrayList<>();
        ensemble.onEffect = (_, effect) -> effects.add(effect);

        ensemble.pass(5000);

        assertThat(effects)
                .noneMatch(effect -> effect instanceof Effect.SendNotification || effect instanceof Effect.Progressed);
    }
}
