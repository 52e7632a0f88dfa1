package io.quorate.storage.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.Effect;
import io.quorate.runtime.disk.StorageWork;
import io.quorate.storage.Disk;
import io.quorate.storage.memory.FaultyDisk;
import io.quorate.storage.memory.FaultyDisk.Unsynced;
import io.quorate.storage.snapshot.SnapshotForm;
import io.quorate.tree.Tree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A fixed workload with every storage operation. It tracks what was acknowledged, and checks that recovery
/// finds it.
final class FixedWorkload {
    static final Path DATA = Path.of("/data");
    static final Path LOGS = Path.of("/logs");
    static final StorageSettings SETTINGS =
            new StorageSettings(4096, 6000, true, 5, 1 << 16, true, true, false, SnapshotForm.PLAIN);

    /// The histories that recovery may find: any prefix of `txns` that reaches `atLeast`.
    private record AllowedHistory(List<LoggedTxn> txns, Zxid atLeast) {
        boolean includes(Zxid last) {
            return !atLeast.isAfter(last)
                    && (last.equals(Zxid.ZERO)
                            || txns.stream().anyMatch(txn -> txn.zxid().equals(last)));
        }

        List<LoggedTxn> upTo(Zxid last) {
            return txns.stream().filter(txn -> txn.zxid().isAtMost(last)).toList();
        }
    }

    private static final LoggedTxn OTHER_HISTORYS_FIRST_TXN =
            Txns.create(Zxid.of(1, 1), "/t" + Zxid.of(1, 1), "another's");

    private final Disk disk;
    private final Path dataDir;
    private final Path logDir;
    private AllowedHistory history = new AllowedHistory(List.of(), Zxid.ZERO);
    private @Nullable AllowedHistory alternative;
    private long acceptedAcknowledged;
    private long currentAcknowledged;
    private long acceptedTried;
    private long currentTried;
    private @Nullable DataDirectory data;

    FixedWorkload() {
        this(new FaultyDisk(), DATA, LOGS);
    }

    FixedWorkload(Disk disk, Path dataDir, Path logDir) {
        this.disk = disk;
        this.dataDir = dataDir;
        this.logDir = logDir;
    }

    /// Only for a workload on such a disk.
    FaultyDisk disk() {
        return (FaultyDisk) disk;
    }

    /// Runs the whole workload.
    void run() {
        start();
        saveEpochs(1, 1);
        append(1, 1, 3, "");
        append(1, 4, 12, "x".repeat(700));
        takeSnapshot();
        append(1, 13, 20, "y".repeat(300));
        append(1, 21, 21, "");
        truncate(Zxid.of(1, 17));
        saveEpochs(2, 1);
        saveEpochs(2, 2);
        append(2, 1, 9, "z".repeat(1000));
        takeSnapshot();
        append(2, 10, 12, "");
        data().log().roll();
        append(2, 13, 14, "");
        data().purge(1);
        takeSnapshot();
        append(2, 15, 16, "");
        truncate(Zxid.of(2, 14));
        saveEpochs(3, 2);
        install(otherHistory(), data()::installSnapshot);
        saveEpochs(3, 3);
        append(3, 8, 10, "after".repeat(400));
        takeSnapshot();
        append(3, 11, 12, "");
        takeSnapshot();
        data().purge(1);
        append(3, 13, 15, "uncommitted");
        takeSnapshot();
        append(3, 16, 16, "");
        saveEpochs(6, 3);
        install(history.upTo(Zxid.of(3, 13)), data()::installSnapshot);
        append(4, 1, 2, "of a DIFF");
        append(5, 1, 1, "of a DIFF");
        saveEpochs(7, 6);
        List<LoggedTxn> restored = new ArrayList<>(otherHistory());
        restored.add(Txns.at(7, 1));
        install(restored, data()::replaceState);
        saveEpochs(7, 7);
        append(7, 2, 2, "end");
    }

    /// Opens the directory and recovers.
    RecoveredState<Tree> start() {
        DataDirectory opened = DataDirectory.open(disk, dataDir, logDir, SETTINGS);
        data = opened;
        return TestTrees.recover(opened);
    }

    /// Recovers and checks the state, then cuts the power and recovers again: the recovered state must be
    /// durable.
    void checkStart(String situation) {
        Zxid found = checkRecovered(situation, start());
        disk().crash(new Random(1), Unsynced.LOST);
        RecoveredState<Tree> again = start();
        assertThat(again.lastLogged()).as(situation + ", started twice").isEqualTo(found);
        checkRecovered(situation + ", started twice", again);

        Zxid next = found.equals(Zxid.ZERO) ? Zxid.of(1, 1) : found.next();
        EpochFiles epochs = data().epochs();
        epochs.save(Math.max(epochs.accepted(), next.epoch()), Math.max(epochs.current(), next.epoch()));
        data().log().append(Txns.at(next));
        data().log().flush();
        disk().crash(new Random(2), Unsynced.LOST);
        assertThat(start().lastLogged()).as(situation + ", continued").isEqualTo(next);
    }

    private Zxid checkRecovered(String situation, RecoveredState<Tree> loaded) {
        Zxid last = loaded.lastLogged();
        AllowedHistory found = historyEndingAt(situation, last);
        Tree expected = TestTrees.after(found.upTo(last));
        assertThat(loaded.state().zxid()).as(situation).isEqualTo(last);
        assertThat(loaded.state().digest()).as(situation).isEqualTo(expected.digest());
        assertThat(loaded.state().znodeCount()).as(situation).isEqualTo(expected.znodeCount());
        checkRecent(situation, loaded, found.upTo(last));
        EpochFiles epochs = data().epochs();
        checkEpochs(situation, last, epochs.accepted(), epochs.current());
        // The recovered epochs must survive from now on.
        acceptedAcknowledged = epochs.accepted();
        currentAcknowledged = epochs.current();
        checkNames(situation, found);
        return last;
    }

    /// The tree of a history that ends at `last`. Fails if that history lacks an acknowledged txn.
    Tree treeAt(String situation, Zxid last) {
        return TestTrees.after(historyEndingAt(situation, last).upTo(last));
    }

    private AllowedHistory historyEndingAt(String situation, Zxid last) {
        AllowedHistory other = alternative;
        AllowedHistory found = history.includes(last) || other == null ? history : other;
        assertThat(found.includes(last))
                .as("%s: found %s, expected from %s on", situation, last, found.atLeast)
                .isTrue();
        return found;
    }

    /// Fails if an acknowledged epoch is lost, or one is adopted without its history.
    void checkEpochs(String situation, Zxid last, long accepted, long current) {
        assertThat(accepted).as(situation).isBetween(acceptedAcknowledged, acceptedTried);
        assertThat(current).as(situation).isBetween(currentAcknowledged, Math.max(currentTried, last.epoch()));
    }

    private void checkNames(String situation, AllowedHistory found) {
        for (String name : names(dataDir)) {
            assertThat(name)
                    .as(situation)
                    .matches(KeptSetsTest.ANY_PREFIX + "snapshot\\.[0-9a-f]+|(accepted|current)Epoch");
        }
        assertThat(names(logDir)).as(situation).allMatch(name -> name.matches(KeptSetsTest.ANY_PREFIX + "log\\.\\w+"));
        if (found.txns.contains(OTHER_HISTORYS_FIRST_TXN)) {
            // No file of the history that the leader's snapshot replaced is left.
            assertThat(names(logDir)).as(situation).noneMatch(name -> name.matches("log\\.[12].*"));
        }
    }

    private List<String> names(Path directory) {
        try {
            return disk.list(directory.resolve("version-2"));
        } catch (IOException failure) {
            throw new AssertionError(failure);
        }
    }

    private static void checkRecent(String situation, RecoveredState<Tree> loaded, List<LoggedTxn> expected) {
        List<LoggedTxn> recent = loaded.recent();
        assertThat(recent.size()).as(situation).isLessThanOrEqualTo(SETTINGS.recentTxns());
        List<Zxid> tail = expected.subList(Math.max(0, expected.size() - recent.size()), expected.size()).stream()
                .map(LoggedTxn::zxid)
                .toList();
        assertThat(recent.stream().map(LoggedTxn::zxid).toList()).as(situation).isEqualTo(tail);
    }

    private void append(long epoch, long from, long to, String content) {
        List<LoggedTxn> longer = new ArrayList<>(history.txns);
        List<Effect.Append> commands = new ArrayList<>();
        for (long counter = from; counter <= to; counter++) {
            Zxid zxid = Zxid.of(epoch, counter);
            LoggedTxn txn = Txns.create(zxid, "/t" + zxid, content);
            longer.add(txn);
            commands.add(new Effect.Append(txn));
        }
        history = new AllowedHistory(longer, history.atLeast);
        new StorageWork(data(), null, _ -> {}, _ -> {}).execute(commands);
        history = new AllowedHistory(longer, data().log().durable());
    }

    private void takeSnapshot() {
        data().log().roll();
        assertThat(data().writeSnapshot(TestTrees.after(history.txns))).isTrue();
    }

    private void truncate(Zxid zxid) {
        history = new AllowedHistory(history.txns, zxid);
        try {
            data().truncate(zxid);
        } catch (MissingZxidException missing) {
            throw new AssertionError(missing);
        }
        history = new AllowedHistory(history.upTo(zxid), zxid);
        assertThat(TestTrees.recover(data()).lastLogged()).isEqualTo(zxid);
    }

    private void install(List<LoggedTxn> txns, Consumer<Tree> installation) {
        AllowedHistory installed = new AllowedHistory(txns, txns.getLast().zxid());
        alternative = installed;
        if (history.atLeast.isAfter(installed.atLeast)) {
            // The txns after the snapshot go first, as in a truncation.
            history = new AllowedHistory(history.txns, installed.atLeast);
        }
        installation.accept(TestTrees.after(txns));
        history = installed;
        alternative = null;
    }

    private void saveEpochs(long accepted, long current) {
        acceptedTried = accepted;
        currentTried = current;
        data().epochs().save(accepted, current);
        acceptedAcknowledged = accepted;
        currentAcknowledged = current;
    }

    /// The history of a leader whose epochs 1 and 2 ended differently from this server's.
    private static List<LoggedTxn> otherHistory() {
        List<LoggedTxn> txns = new ArrayList<>();
        txns.add(OTHER_HISTORYS_FIRST_TXN);
        for (long counter = 2; counter <= 20; counter++) {
            txns.add(Txns.create(Zxid.of(1, counter), "/t" + Zxid.of(1, counter), "another's"));
        }
        for (long counter = 1; counter <= 7; counter++) {
            txns.add(Txns.at(3, counter));
        }
        return txns;
    }

    DataDirectory data() {
        return Objects.requireNonNull(data, "not started");
    }

    /// Runs the workload without faults, and returns the number of its disk operations.
    long countOperations() {
        run();
        return disk().operations();
    }

    FixedWorkload runUntilPowerLoss(long operation) {
        disk().losePowerDuringOperation(operation);
        assertThatThrownBy(this::run, "power lost at operation %d", operation).isInstanceOf(FaultyDisk.PowerLost.class);
        return this;
    }

    /// Leaves the disk ready for the next process.
    FixedWorkload runUntilKilled(long operation, RandomGenerator random) {
        disk().killDuringOperation(operation, random);
        assertThatThrownBy(this::run, "killed at operation %d", operation).isInstanceOf(FaultyDisk.ProcessKilled.class);
        disk().restartProcess();
        return this;
    }
}
