package io.quorate.storage.directory;

import static io.quorate.storage.directory.FixedWorkload.DATA;
import static io.quorate.storage.directory.FixedWorkload.LOGS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.quorate.Variants;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.runtime.disk.TreeRecovery;
import io.quorate.storage.Disk;
import io.quorate.storage.RealDisk;
import io.quorate.storage.memory.FaultyDisk;
import io.quorate.storage.memory.FaultyDisk.Unsynced;
import io.quorate.tree.Tree;
import io.quorate.tree.TtlForms;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.zookeeper.server.persistence.FileTxnLog;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Crashes {@link FixedWorkload} at each disk operation, and starts Apache ZooKeeper on the files, without a start of
/// Quorate in between. ZooKeeper must find all acknowledged txns and epochs.
class WayBackTest {
    private static final int SEEDS = Variants.ALL ? 8 : 1;

    static final List<Path> LOG_DIRECTORIES = Variants.ALL ? List.of(DATA, LOGS) : List.of(LOGS);

    @TempDir
    Path root;

    /// Quorate's `dataLogDir`, and that of the copy on which ZooKeeper starts.
    private Path logDir = LOGS;

    @BeforeAll
    static void keepApachesLogsSmall() {
        FileTxnLog.setPreallocSize(8192);
    }

    @AfterAll
    static void restoreApachesDefault() {
        FileTxnLog.setPreallocSize(64 << 20);
    }

    @ParameterizedTest
    @FieldSource("LOG_DIRECTORIES")
    void zooKeeperStartsAfterAKill(Path dataLogDir) throws Exception {
        logDir = dataLogDir;
        for (long end = workload().countOperations(); end > 0; end--) {
            for (int seed = 0; seed < SEEDS; seed++) {
                FixedWorkload workload = killedAt(end, seed);
                check(workload, workload.disk(), "killed in operation " + end + ", seed " + seed);
            }
        }
    }

    @ParameterizedTest
    @FieldSource("LOG_DIRECTORIES")
    void zooKeeperStartsAfterAPowerFailure(Path dataLogDir) throws Exception {
        logDir = dataLogDir;
        for (long end = workload().countOperations(); end > 0; end--) {
            FixedWorkload workload = workload().runUntilPowerLoss(end);
            for (int seed = 0; seed <= SEEDS; seed++) {
                FaultyDisk left = workload.disk().copy();
                left.crash(new SplittableRandom(end * 1000 + seed), seed == 0 ? Unsynced.LOST : Unsynced.EITHER);
                checkUnlessTorn(workload, left, "power lost in operation " + end + ", seed " + seed);
            }
        }
    }

    /// A power failure may keep the end of a record and lose its middle. ZooKeeper refuses that in its own log, too. To
    /// prevent it, each flush would need a second sync. A start of Quorate removes the record.
    private void checkUnlessTorn(FixedWorkload workload, FaultyDisk left, String situation) throws Exception {
        try {
            check(workload, left, situation);
        } catch (IOException refusal) {
            assertThat(refusal).as(situation).hasRootCauseMessage("CRC check failed");
            start(left);
            check(workload, left, situation + ", after a start of Quorate");
        }
    }

    /// The start completes what the first crash has interrupted.
    @Test
    @Tag("long")
    void zooKeeperStartsAfterAKillDuringTheNextStart() throws Exception {
        for (long end = workload().countOperations(); end > 0; end--) {
            FixedWorkload workload = killedAt(end, 0);
            FaultyDisk restarted = workload.disk().copy();
            List<FaultyDisk> steps = new ArrayList<>();
            restarted.interruptedBy((operation, _) -> steps.add(restarted.copy()));
            start(restarted);
            for (FaultyDisk left : steps) {
                check(workload, left, "killed in operation " + end + " and in step " + steps.indexOf(left));
            }
        }
    }

    /// What the crash has interrupted must not be completed at the cost of ZooKeeper's newer txns.
    @Test
    void quorateKeepsWhatZooKeeperHasLoggedSince() throws Exception {
        for (long end = workload().countOperations(); end > 0; end--) {
            String situation = "killed in operation " + end;
            FixedWorkload workload = killedAt(end, 0);
            ApacheStart apache = check(workload, workload.disk(), situation);
            if (apache.last().isAfter(Zxid.ZERO)) {
                Zxid next = apache.last().next();
                ApacheStart.log(real(DATA), real(logDir), Txns.at(next));
                try (DataDirectory data =
                        DataDirectory.open(new RealDisk(), real(DATA), real(logDir), FixedWorkload.SETTINGS)) {
                    assertThat(TestTrees.recover(data).lastLogged())
                            .as(situation)
                            .isEqualTo(next);
                }
            }
        }
    }

    /// ZooKeeper does not notice that the newest log is lost, so it starts on the files that Quorate sets aside.
    @ParameterizedTest
    @ValueSource(strings = {"/data", "/logs"})
    void zooKeeperFindsAPrefixWhileFilesAreSetAside(Path dataLogDir) throws Exception {
        logDir = dataLogDir;
        FaultyDisk disk = new FaultyDisk();
        List<LoggedTxn> txns = List.of(Txns.at(1, 1), Txns.at(1, 2), Txns.at(2, 1), Txns.at(2, 2), Txns.at(2, 3));
        try (DataDirectory data = openTolerating(disk)) {
            data.epochs().save(2, 2);
            for (LoggedTxn txn : txns) {
                data.log().append(txn);
                data.log().roll();
            }
        }
        disk.delete(logDir.resolve("version-2/log.200000003"));
        DataDirectory damaged = openTolerating(disk);
        List<FaultyDisk> steps = new ArrayList<>();
        disk.interruptedBy((_, _) -> steps.add(disk.copy()));

        damaged.setAside();

        assertThat(steps).hasSizeGreaterThan(txns.size());
        for (int seed = 0; seed < 4 * SEEDS * steps.size(); seed++) {
            FaultyDisk left = steps.get(seed % steps.size()).copy();
            left.crash(new SplittableRandom(seed), Unsynced.EITHER);
            copy(left);
            ApacheStart apache = startApache("seed " + seed);
            Tree prefix = TestTrees.after(txns.stream()
                    .filter(txn -> txn.zxid().isAtMost(apache.last()))
                    .toList());
            assertThat(apache.znodes()).as("seed %d", seed).isEqualTo(prefix.znodeCount());
            assertThat(apache.acceptedEpoch()).isEqualTo(2);
        }
    }

    private DataDirectory openTolerating(FaultyDisk disk) {
        DataDirectory data = DataDirectory.open(disk, DATA, logDir, FixedWorkload.SETTINGS);
        data.loadToleratingDamage(new TreeRecovery(TtlForms.MARKED));
        return data;
    }

    /// Direct I/O needs a real disk. A copy of its files is what a kill would leave.
    @Test
    void zooKeeperStartsAfterAKillDuringDirectWrites(@TempDir Path running) {
        Disk disk = new RealDisk(true);
        AtomicReference<FixedWorkload> current = new AtomicReference<>();
        Runnable check = () -> assertThatCode(() -> {
                    ApacheStart.copy(disk, running, real(DATA));
                    checkCopy(Objects.requireNonNull(current.get()), "on a real disk");
                })
                .doesNotThrowAnyException();
        logDir = DATA;
        FixedWorkload workload = new FixedWorkload(new ProgressDisk(disk, check), running, running);
        current.set(workload);
        workload.run();
        workload.data().close();
    }

    private FixedWorkload workload() {
        return new FixedWorkload(new FaultyDisk(), DATA, logDir);
    }

    private FixedWorkload killedAt(long operation, int seed) {
        return workload().runUntilKilled(operation, new SplittableRandom(operation * 1000 + seed));
    }

    private void start(FaultyDisk disk) {
        TestTrees.recover(DataDirectory.open(disk, DATA, logDir, FixedWorkload.SETTINGS));
    }

    private ApacheStart check(FixedWorkload workload, FaultyDisk left, String situation) throws Exception {
        copy(left);
        return checkCopy(workload, situation);
    }

    private void copy(FaultyDisk left) throws IOException {
        ApacheStart.copy(left, DATA, real(DATA));
        if (!logDir.equals(DATA)) {
            ApacheStart.copy(left, logDir, real(logDir));
        }
    }

    private ApacheStart checkCopy(FixedWorkload workload, String situation) throws Exception {
        ApacheStart apache = startApache(situation);
        assertThat(apache.znodes())
                .as(situation)
                .isEqualTo(workload.treeAt(situation, apache.last()).znodeCount());
        workload.checkEpochs(situation, apache.last(), apache.acceptedEpoch(), apache.currentEpoch());
        return apache;
    }

    private ApacheStart startApache(String situation) throws Exception {
        try {
            return ApacheStart.on(real(DATA), real(logDir));
        } catch (IOException refusal) {
            throw new IOException(situation + ": " + refusal.getMessage(), refusal);
        }
    }

    private Path real(Path directory) {
        return root.resolve(String.valueOf(directory.getFileName()));
    }
}
