package io.quorate.runtime.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.conditions.DiskCondition;
import io.quorate.harness.Eventually;
import io.quorate.metrics.Measurements;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.runtime.lifecycle.FatalErrorHandler;
import io.quorate.storage.RealDisk;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.RecoveredState;
import io.quorate.storage.directory.StorageSettings;
import io.quorate.storage.directory.Txns;
import io.quorate.tree.Tree;
import io.quorate.tree.TtlForms;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Uses a real directory. Commands that are added before the thread starts stay queued, so a test controls
/// which commands form a batch.
@Timeout(120)
final class StorageThreadTest {
    @TempDir
    Path dataDir;

    private final List<Event> told = new CopyOnWriteArrayList<>();
    private final List<Integer> exitCodes = new CopyOnWriteArrayList<>();
    private final FatalErrorHandler fatalErrors = new FatalErrorHandler(exitCodes::add);
    private final DiskCondition condition = new DiskCondition();
    private DataDirectory directory;
    private SnapshotThread snapshots;
    private StorageThread storage;

    @BeforeEach
    void begin() {
        directory = DataDirectory.open(new RealDisk(), dataDir, dataDir, StorageSettings.defaults());
        directory.load(new TreeRecovery(TtlForms.MARKED));
        snapshots = new SnapshotThread(directory, told::add, new Measurements(), condition, fatalErrors);
        storage = new StorageThread(
                directory, null, TtlForms.MARKED, snapshots, told::add, 60_000, new Measurements(), fatalErrors);
    }

    @AfterEach
    void end() throws InterruptedException {
        snapshots.stop(Eventually.TIMEOUT);
        directory.close();
    }

    @Test
    void queuedTxnsShareOneFlush() throws InterruptedException {
        carryOut(append(1, 1), append(1, 2), append(1, 3));

        assertThat(told).containsExactly(new Event.LogFlushed(Zxid.of(1, 3)));
    }

    @Test
    void otherCommandsStayInOrderWithTxns() throws InterruptedException {
        carryOut(append(1, 1), new Effect.SaveEpochs(2, 1), append(1, 2), append(1, 3), new Effect.SaveEpochs(2, 2));

        assertThat(told)
                .containsExactly(
                        new Event.LogFlushed(Zxid.of(1, 1)),
                        new Event.EpochsSaved(2, 1),
                        new Event.LogFlushed(Zxid.of(1, 3)),
                        new Event.EpochsSaved(2, 2));
    }

    @Test
    void flushedTxnsSurviveARestart() throws InterruptedException {
        carryOut(append(1, 1), append(1, 2), new Effect.SaveEpochs(3, 1));
        directory.close();

        directory = DataDirectory.open(new RealDisk(), dataDir, dataDir, StorageSettings.defaults());
        RecoveredState<Tree> loaded = directory.load(new TreeRecovery(TtlForms.MARKED));
        assertThat(loaded.lastLogged()).isEqualTo(Zxid.of(1, 2));
        assertThat(loaded.state().find("/t2")).isNotNull();
        assertThat(directory.epochs().accepted()).isEqualTo(3);
        assertThat(directory.epochs().current()).isEqualTo(1);
    }

    @Test
    void aTruncationReturnsTheRemainingState() throws InterruptedException {
        carryOut(
                new Effect.SaveEpochs(2, 2),
                append(1, 1),
                append(1, 2),
                new Effect.TruncateLog(Zxid.of(1, 1)),
                append(2, 1));

        List<Event> results = told.stream().distinct().toList();
        assertThat(results).hasSize(5);
        assertThat(results.get(3)).isInstanceOfSatisfying(Event.LogTruncated.class, truncated -> {
            assertThat(truncated.tree().zxid()).isEqualTo(Zxid.of(1, 1));
            assertThat(truncated.tree().find("/t2")).isNull();
            assertThat(truncated.recent()).extracting(LoggedTxn::zxid).containsExactly(Zxid.of(1, 1));
        });
        assertThat(results.get(4)).isEqualTo(new Event.LogFlushed(Zxid.of(2, 1)));
    }

    @Test
    void aTruncationToATxnThatIsNotThereIsRefused() throws InterruptedException {
        carryOut(append(2, 1), new Effect.TruncateLog(Zxid.of(1, 7)));

        assertThat(told).contains(new Event.TruncationRefused(Zxid.of(1, 7)));
        assertThat(exitCodes).isEmpty();
    }

    @Test
    void anInstalledSnapshotReplacesTheHistory() throws InterruptedException {
        carryOut(append(1, 1), new Effect.InstallSnapshot(treeAt(5, 7)), append(5, 8));

        assertThat(told.stream().distinct())
                .containsExactly(
                        new Event.LogFlushed(Zxid.of(1, 1)),
                        new Event.SnapshotInstalled(Zxid.of(5, 7)),
                        new Event.LogFlushed(Zxid.of(5, 8)));
        assertThat(names()).contains("snapshot.500000007", "log.500000008").doesNotContain("log.100000001");
    }

    @Test
    void aSnapshotBeginsANewLogFileAndIsWrittenMeanwhile() throws InterruptedException {
        carryOut(append(1, 1), new Effect.TakeSnapshot(treeAt(1, 1)), append(1, 2));
        snapshots.stop(Eventually.TIMEOUT);

        assertThat(told).contains(new Event.SnapshotTaken(Zxid.of(1, 1)), new Event.LogFlushed(Zxid.of(1, 2)));
        assertThat(names()).contains("snapshot.100000001", "log.100000001", "log.100000002");
    }

    @Test
    void aTxnThatDoesNotFollowTheLastEndsTheServer() throws InterruptedException {
        carryOut(append(1, 1), append(1, 3));

        assertThat(exitCodes).containsExactly(1);
        assertThat(told).isEmpty();
    }

    @Test
    void progressIsReportedWithEachFlushOfALongBatch() throws InterruptedException {
        for (int counter = 1; counter <= 4; counter++) {
            storage.add(
                    List.of(new Effect.Append(Txns.create(Zxid.of(1, counter), "/t" + counter, "x".repeat(1 << 20)))));
        }
        carryOut();

        assertThat(told).hasSize(4);
    }

    @Test
    void progressIsReportedWhileASnapshotIsWrittenAndReadBack() throws InterruptedException {
        int megabytes = 20;
        Tree tree = Tree.initial();
        for (int counter = 1; counter <= 2 * megabytes; counter++) {
            LoggedTxn txn = Txns.create(Zxid.of(1, counter), "/t" + counter, "x".repeat(1 << 19));
            tree = tree.apply(txn.header(), txn.txn()).tree();
        }
        carryOut(new Effect.InstallSnapshot(tree));

        assertThat(told.getLast()).isEqualTo(new Event.SnapshotInstalled(tree.zxid()));
        assertThat(told.subList(0, told.size() - 1))
                .hasSizeGreaterThan(2 * megabytes)
                .containsOnly(new Event.LogFlushed(Zxid.ZERO));
    }

    @Test
    void failedSnapshotIsNotFatal() throws Exception {
        Files.createDirectories(dataDir.resolve("version-2/unfinished-snapshot.100000001/obstacle"));
        carryOut(append(1, 1), new Effect.TakeSnapshot(treeAt(1, 1)));
        snapshots.stop(Eventually.TIMEOUT);

        assertThat(exitCodes).isEmpty();
        assertThat(told).contains(new Event.SnapshotTaken(Zxid.of(1, 1)));
        assertThat(condition.failures()).singleElement().asString().contains("cannot write the snapshot");
    }

    @Test
    void failedPurgeIsRetried() throws Exception {
        Path obstacle = Files.createDirectories(dataDir.resolve("version-2/snapshot.1/obstacle"));
        directory.writeSnapshot(treeAt(1, 1));
        snapshots.purgeEvery(Duration.ofMillis(5), 1);
        Eventually.holds("the purge fails", () -> !condition.failures().isEmpty() || !exitCodes.isEmpty());
        assertThat(exitCodes).isEmpty();

        Files.delete(obstacle);
        Eventually.holds("the purge succeeds", () -> condition.failures().isEmpty());
        assertThat(names()).contains("snapshot.100000001").doesNotContain("snapshot.1");
    }

    private void carryOut(Effect.StorageCommand... commands) throws InterruptedException {
        Stream.of(commands).forEach(command -> storage.add(List.of(command)));
        storage.start();
        storage.stop();
    }

    private String[] names() {
        return dataDir.resolve("version-2").toFile().list();
    }

    private static Tree treeAt(long epoch, long counter) {
        LoggedTxn txn = txn(epoch, counter);
        return Tree.initial().apply(txn.header(), txn.txn()).tree();
    }

    private static LoggedTxn txn(long epoch, long counter) {
        return Txns.create(Zxid.of(epoch, counter), "/t" + counter, "x");
    }

    private static Effect.Append append(long epoch, long counter) {
        return new Effect.Append(txn(epoch, counter));
    }
}
