package io.quorate.storage.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.storage.StorageFailure;
import io.quorate.tree.Tree;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.assertj.core.api.ThrowableAssertAlternative;
import org.junit.jupiter.api.Test;

/// What recovery finds, and when it refuses to start.
class RecoveryTest {
    private static final Path MARKER = MemoryDirectory.ROOT.resolve("initialize");

    // ---- an empty directory

    @Test
    void anEmptyDirectoryBecomesANewDatabase() {
        MemoryDirectory directory = new MemoryDirectory();
        RecoveredState<Tree> loaded = directory.load();
        assertThat(loaded.lastLogged()).isEqualTo(Zxid.ZERO);
        assertThat(loaded.mayVote()).isTrue();
        assertThat(directory.logsAndSnapshots()).containsExactly("snapshot.0");
        assertThat(directory.epoch("acceptedEpoch")).isEqualTo("0");
        assertThat(directory.epoch("currentEpoch")).isEqualTo("0");
    }

    @Test
    void anEmptyServerMayNotVoteWithoutAutocreate() {
        MemoryDirectory directory = new MemoryDirectory();
        directory.settings = MemoryDirectory.settings(false, false);
        RecoveredState<Tree> loaded = directory.load();
        assertThat(loaded.mayVote()).isFalse();
        assertThat(loaded.lastLogged()).isEqualTo(Zxid.UNKNOWN);
        assertThat(directory.logsAndSnapshots()).isEmpty();
    }

    @Test
    void anEmptyServerMayVoteAfterSynchronizing() {
        MemoryDirectory directory = new MemoryDirectory();
        directory.settings = MemoryDirectory.settings(false, false);
        directory.append(0, 1, 3);
        RecoveredState<Tree> loaded = directory.load();
        assertThat(loaded.mayVote()).isTrue();
        assertThat(loaded.lastLogged()).isEqualTo(Zxid.of(0, 3));
        assertThat(directory.logsAndSnapshots()).containsExactly("log.1", "snapshot.0");
    }

    @Test
    void theInitializeMarkerMayBeInEitherDirectory() throws Exception {
        Path data = MemoryDirectory.ROOT.resolve("data");
        Path log = MemoryDirectory.ROOT.resolve("log");
        for (Path either : List.of(data, log)) {
            MemoryDirectory directory = new MemoryDirectory();
            directory.disk.put(either.resolve("initialize"), new byte[0]);
            directory.settings = MemoryDirectory.settings(false, false);
            try (DataDirectory opened = DataDirectory.open(directory.disk, data, log, directory.settings)) {
                assertThat(opened.load(new TestTreeLoader()).mayVote())
                        .as(either.toString())
                        .isTrue();
            }
            assertThat(directory.disk.exists(either.resolve("initialize"))).isFalse();
        }
    }

    @Test
    void theInitializeMarkerLetsAnEmptyServerVote() {
        MemoryDirectory directory = new MemoryDirectory();
        directory.settings = MemoryDirectory.settings(false, false);
        directory.disk.put(MARKER, new byte[0]);
        assertThat(directory.load().mayVote()).isTrue();
        assertThat(directory.disk.exists(MARKER)).isFalse();
        assertThat(directory.load().mayVote()).isTrue();
    }

    @Test
    void theInitializeMarkerIsAlwaysDeleted() {
        MemoryDirectory directory = MemoryDirectory.fresh();
        directory.append(1, 1, 3);
        directory.disk.put(MARKER, new byte[0]);
        directory.load();
        assertThat(directory.disk.exists(MARKER)).isFalse();
    }

    @Test
    void aLogWithoutASnapshotIsRefused() {
        MemoryDirectory directory = new MemoryDirectory();
        directory.putLog(Txns.at(0, 1), Txns.at(0, 2));
        refused(directory).withMessageContaining("zookeeper.snapshot.trust.empty=true");

        directory.settings = MemoryDirectory.settings(true, true);
        assertThat(directory.load().lastLogged()).isEqualTo(Zxid.of(0, 2));
        directory.settings = MemoryDirectory.settings(true, false);
        assertThat(directory.load().lastLogged()).isEqualTo(Zxid.of(0, 2));
    }

    @Test
    void recoveryReportsTheReplayedTxns() {
        MemoryDirectory directory = MemoryDirectory.fresh();
        directory.append(1, 1, 3);
        directory.snapshot();
        assertThat(directory.load().replayedTxns()).isZero();
        directory.append(1, 4, 5);
        RecoveredState<Tree> loaded = directory.load();
        assertThat(loaded.replayedTxns()).isEqualTo(2);
        assertThat(loaded.replayedBytes())
                .isEqualTo(Txns.at(1, 4).encoded().length + Txns.at(1, 5).encoded().length);
    }

    // ---- the order of txns

    @Test
    void aGapWithinAnEpochIsRefused() {
        MemoryDirectory directory = MemoryDirectory.fresh();
        directory.putLog(Txns.at(1, 1), Txns.at(1, 2), Txns.at(1, 4));
        refused(directory)
                .withMessageContaining("log.100000001")
                .withMessageContaining("0x100000004 after 0x100000002: txns are missing")
                .withMessageContaining("at byte ");
    }

    @Test
    void aGapBetweenSnapshotAndLogIsRefused() {
        MemoryDirectory directory = MemoryDirectory.fresh();
        directory.putLog(Txns.at(1, 2));
        refused(directory).withMessageContaining("0x100000002 after 0x0: txns are missing");
    }

    @Test
    void anEpochThatDoesNotBeginWithItsFirstTxnIsRefused() {
        MemoryDirectory directory = MemoryDirectory.fresh();
        directory.putLog(Txns.at(1, 1));
        directory.putLog(Txns.at(2, 2));
        refused(directory).withMessageContaining("0x200000002 after 0x100000001: txns are missing");
    }

    @Test
    void anErrorTxnWithARepeatedZxidIsIgnored() {
        MemoryDirectory directory = MemoryDirectory.fresh();
        directory.putLog(Txns.at(1, 1), Txns.at(1, 2), Txns.failed(Zxid.of(1, 2)), Txns.at(1, 3));
        RecoveredState<Tree> loaded = directory.load();
        assertThat(loaded.lastLogged()).isEqualTo(Zxid.of(1, 3));
        assertThat(loaded.recent()).hasSize(3);
    }

    @Test
    void exactDuplicatesAreIgnored() {
        MemoryDirectory directory = MemoryDirectory.fresh();
        directory.putLog(Txns.at(1, 1), Txns.at(1, 2), Txns.at(1, 1), Txns.at(1, 2), Txns.at(1, 3));
        assertThat(directory.load().lastLogged()).isEqualTo(Zxid.of(1, 3));
    }

    @Test
    void anotherTxnWithAZxidThatWasUsedIsRefused() {
        MemoryDirectory directory = MemoryDirectory.fresh();
        directory.putLog(Txns.at(1, 1), Txns.at(1, 2), Txns.create(Zxid.of(1, 2), "/other", ""));
        refused(directory).withMessageContaining("a second txn 0x100000002");
    }

    /// Otherwise the server would continue in a new file that sorts before this one at the next start.
    @Test
    void aFileWhoseNameIsNotItsFirstTxnIsRefused() {
        MemoryDirectory directory = MemoryDirectory.fresh();
        directory.append(1, 1, 3);
        directory.append(2, 1, 2);
        directory.rename("log.200000001", "log.300000001");
        refused(directory).withMessageContaining("begins with the txn 0x200000001, expected 0x300000001");
    }

    @Test
    void aFileNameWithAnInvalidZxidIsIgnored() {
        MemoryDirectory directory = MemoryDirectory.fresh();
        directory.append(1, 1, 3);
        directory.write("snapshot.ff00000100000002", "anything");
        directory.write("log.ff00000100000003", "anything");
        assertThat(directory.load().lastLogged()).isEqualTo(Zxid.of(1, 3));
        assertThat(directory.has("log.ff00000100000003")).isTrue();
    }

    @Test
    void aTxnThatCannotBeReadIsRefused() {
        MemoryDirectory directory = MemoryDirectory.fresh();
        LoggedTxn good = Txns.at(1, 1);
        byte[] unknownType = good.encoded().clone();
        unknownType[31] = 99;
        directory.putLog(new LoggedTxn(good.header(), good.txn(), null, unknownType));
        refused(directory).withMessageContaining("cannot be read").withMessageContaining("at byte 16");
    }

    // ---- recent txns for learners

    @Test
    void recentTxnsIncludeCoveredTxnsOfTheSnapshotsEpoch() {
        MemoryDirectory directory = MemoryDirectory.fresh();
        directory.append(1, 1, 4);
        directory.append(2, 1, 3);
        directory.snapshot();
        directory.append(2, 4, 5);
        RecoveredState<Tree> loaded = directory.load();
        assertThat(loaded.recent().stream().map(LoggedTxn::zxid))
                .containsExactly(Zxid.of(2, 1), Zxid.of(2, 2), Zxid.of(2, 3), Zxid.of(2, 4), Zxid.of(2, 5));
    }

    @Test
    void recentTxnsDoNotCountIfTheLogEndsBeforeTheSnapshot() {
        MemoryDirectory directory = MemoryDirectory.fresh();
        directory.append(1, 1, 4);
        directory.append(1, 5, 6);
        directory.snapshot();
        directory.delete("log.100000005");
        RecoveredState<Tree> loaded = directory.load();
        assertThat(loaded.lastLogged()).isEqualTo(Zxid.of(1, 6));
        assertThat(loaded.recent()).isEmpty();
    }

    @Test
    void anUnreadableTxnThatASnapshotCoversOnlyShortensTheRecentTxns() {
        MemoryDirectory directory = MemoryDirectory.fresh();
        directory.append(1, 1, 4);
        directory.snapshot();
        directory.delete("log.100000001");
        LoggedTxn good = Txns.at(1, 2);
        byte[] unknownType = good.encoded().clone();
        unknownType[31] = 99;
        LoggedTxn unreadable = new LoggedTxn(good.header(), good.txn(), null, unknownType);
        directory.putLog(Txns.at(1, 1), unreadable, Txns.at(1, 3), Txns.at(1, 4), Txns.at(1, 5));
        RecoveredState<Tree> loaded = directory.load();
        assertThat(loaded.lastLogged()).isEqualTo(Zxid.of(1, 5));
        assertThat(loaded.recent().stream().map(LoggedTxn::zxid))
                .containsExactly(Zxid.of(1, 3), Zxid.of(1, 4), Zxid.of(1, 5));
    }

    @Test
    void recentTxnsAreLimitedInNumber() {
        MemoryDirectory directory = MemoryDirectory.fresh();
        directory.append(1, 1, 250);
        RecoveredState<Tree> loaded = directory.load();
        assertThat(loaded.recent()).hasSize(100);
        assertThat(loaded.recent().getFirst().zxid()).isEqualTo(Zxid.of(1, 151));
    }

    // ---- snapshots

    @Test
    void anOlderSnapshotIsUsedIfTheLogReachesTheDamagedOne() {
        MemoryDirectory directory = MemoryDirectory.fresh();
        directory.append(1, 1, 4);
        directory.snapshot();
        directory.append(1, 5, 6);
        directory.damage("snapshot.100000004");
        RecoveredState<Tree> loaded = directory.load();
        assertThat(loaded.lastLogged()).isEqualTo(Zxid.of(1, 6));
        assertThat(loaded.state().find("/t0x100000002")).isNotNull();
    }

    @Test
    void aDamagedSnapshotIsRefusedIfTheLogDoesNotReachIt() {
        MemoryDirectory directory = MemoryDirectory.fresh();
        directory.append(1, 1, 4);
        directory.append(1, 5, 6);
        directory.snapshot();
        directory.delete("log.100000005");
        directory.damage("snapshot.100000006");
        refused(directory)
                .withMessageContaining("snapshot.100000006 in ")
                .withMessageContaining("the log after the older snapshot at 0x0 does not reach it");
    }

    @Test
    void anIncompleteSnapshotIsIgnored() {
        MemoryDirectory directory = MemoryDirectory.fresh();
        directory.append(1, 1, 4);
        directory.snapshot();
        byte[] whole = directory.content("snapshot.100000004");
        // ZooKeeper writes a snapshot under its final name, and before its log is durable.
        directory.disk.put(
                MemoryDirectory.FILES.resolve("snapshot.100000009"), Arrays.copyOf(whole, whole.length - 40));
        assertThat(directory.load().lastLogged()).isEqualTo(Zxid.of(1, 4));
    }

    @Test
    void withoutAnyReadableSnapshotTheStartIsRefused() {
        MemoryDirectory directory = MemoryDirectory.fresh();
        directory.damage("snapshot.0");
        refused(directory).withMessageContaining("none of the snapshots in /data/version-2 can be read");
        directory.disk.put(MemoryDirectory.FILES.resolve("snapshot.5"), new byte[20]);
        directory.delete("snapshot.0");
        refused(directory).withMessageContaining("none of the snapshots in /data/version-2 is complete");
    }

    @Test
    void temporaryFilesAreDeleted() {
        MemoryDirectory directory = MemoryDirectory.fresh();
        directory.write("unfinished-snapshot.17", "half");
        directory.write("unfinished-installation", "half");
        directory.write("currentEpoch.tmp", "1");
        directory.load();
        assertThat(directory.has("currentEpoch.tmp")).isFalse();
        assertThat(directory.names()).noneMatch(name -> name.startsWith("unfinished"));
    }

    // ---- epochs

    @Test
    void missingEpochsComeFromTheHistory() {
        MemoryDirectory directory = MemoryDirectory.fresh();
        directory.append(3, 1, 2);
        directory.delete("acceptedEpoch");
        directory.delete("currentEpoch");
        directory.load();
        assertThat(directory.epoch("acceptedEpoch")).isEqualTo("3");
        assertThat(directory.epoch("currentEpoch")).isEqualTo("3");
    }

    @Test
    void aLoggedTxnOfAnAcceptedEpochMakesItCurrent() {
        MemoryDirectory directory = MemoryDirectory.fresh();
        directory.putLog(Txns.at(1, 1));
        directory.putLog(Txns.at(4, 1));
        directory.write("currentEpoch", "1");
        directory.load();
        assertThat(directory.epoch("currentEpoch")).isEqualTo("4");
        assertThat(directory.epoch("acceptedEpoch")).isEqualTo("9");
    }

    @Test
    void aLoggedTxnAboveTheAcceptedEpochIsRefused() {
        MemoryDirectory directory = MemoryDirectory.fresh();
        directory.putLog(Txns.at(4, 1));
        directory.write("acceptedEpoch", "3");
        refused(directory).withMessageContaining("/data/version-2/acceptedEpoch contains 3, expected at least 4");
    }

    @Test
    void aMissingAcceptedEpochIsRefused() {
        MemoryDirectory directory = MemoryDirectory.fresh();
        directory.delete("acceptedEpoch");
        refused(directory).withMessageContaining("/data/version-2/acceptedEpoch is missing although");
    }

    @Test
    void aChangedDigitIsRefusedUnlessTheFileIsApaches() {
        MemoryDirectory directory = MemoryDirectory.fresh();
        directory.load();
        try (DataDirectory data = directory.open()) {
            data.load(new TestTreeLoader());
            data.epochs().save(12, 5);
        }
        assertThat(directory.text("currentEpoch")).startsWith("5\n");
        String changed = directory.text("currentEpoch").replaceFirst("5", "7");
        directory.write("currentEpoch", changed);
        refused(directory)
                .withMessageContaining("/data/version-2/currentEpoch contains '7'")
                .withMessageContaining("checksum");
        directory.write("currentEpoch", "7");
        directory.load();
    }

    @Test
    void anAcceptedEpochWithoutAHistoryIsRefused() {
        MemoryDirectory directory = MemoryDirectory.fresh();
        directory.delete("snapshot.0");
        refused(directory)
                .withMessageContaining("neither a snapshot in /data/version-2 nor a log")
                .withMessageContaining("accepted epoch 9");
        directory.disk.put(MARKER, new byte[0]);
        refused(directory).withMessageContaining("accepted epoch 9");
    }

    @Test
    void aLogFileThatIsMissingAtTheEndOfAnEpochIsNoticed() {
        MemoryDirectory directory = MemoryDirectory.fresh();
        directory.append(1, 1, 4);
        directory.append(1, 5, 7);
        directory.append(2, 1, 3);
        directory.delete("log.100000005");
        refused(directory)
                .withMessageContaining("log.200000001 was created when the log ended at 0x100000007")
                .withMessageContaining("the earlier files end at 0x100000004");
    }

    @Test
    void anAcceptedEpochBelowTheCurrentOneIsRefused() {
        MemoryDirectory directory = MemoryDirectory.fresh();
        directory.write("acceptedEpoch", "3");
        directory.write("currentEpoch", "5");
        refused(directory).withMessageContaining("/data/version-2/acceptedEpoch contains 3, expected at least 5");
    }

    @Test
    void anInvalidEpochIsRefused() {
        for (String text : List.of("", "one", "-1", "99999999999999999999")) {
            MemoryDirectory directory = MemoryDirectory.fresh();
            directory.write("currentEpoch", text);
            refused(directory).withMessageContaining("/data/version-2/currentEpoch contains '" + text + "'");
        }
    }

    @Test
    void aNewlineAfterAnEpochIsAccepted() {
        MemoryDirectory directory = MemoryDirectory.fresh();
        directory.write("currentEpoch", "7\n");
        try (DataDirectory data = directory.open()) {
            data.load(new TestTreeLoader());
            assertThat(data.epochs().current()).isEqualTo(7);
            assertThat(data.epochs().accepted()).isEqualTo(9);
        }
    }

    private static ThrowableAssertAlternative<StorageFailure> refused(MemoryDirectory directory) {
        return assertThatExceptionOfType(StorageFailure.class).isThrownBy(directory::load);
    }

    // ---- written with a larger jute.maxbuffer

    @Test
    void anOversizedRecordIsNotReportedAsDamage() {
        MemoryDirectory directory = MemoryDirectory.fresh();
        directory.settings = new StorageSettings(0, 0, true, 100, 8 << 20, true, true, false);
        directory.append(1, 1, 3);
        try (DataDirectory data = directory.open()) {
            data.load(new TestTreeLoader());
            data.log().append(Txns.create(Zxid.of(1, 4), "/large", "x".repeat(3 << 20)));
            data.log().flush();
        }
        StorageSettings large = directory.settings;
        directory.settings = MemoryDirectory.settings(true, false);
        refused(directory).withMessageContaining("is not damaged").withMessageContaining("-Djute.maxbuffer=4194304");

        directory.settings = large;
        directory.snapshot();
        directory.append(1, 5, 6);
        directory.settings = MemoryDirectory.settings(true, false);
        refused(directory).withMessageContaining("-Djute.maxbuffer=4194304");
        directory.settings = large;
        assertThat(directory.load().lastLogged()).isEqualTo(Zxid.of(1, 6));
    }
}
