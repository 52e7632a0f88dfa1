package io.quorate.storage.directory;

import static io.quorate.storage.directory.TestTrees.treeUpTo;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.quorate.model.Zxid;
import io.quorate.replica.Roster;
import io.quorate.runtime.disk.RosterFile;
import io.quorate.storage.log.HistoryReader;
import io.quorate.storage.log.LogFile;
import io.quorate.storage.memory.FaultyDisk;
import io.quorate.storage.memory.FaultyDisk.Unsynced;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A running server with snapshots at txns 0, 3 and 6, and three log files, of which the last is open.
class MaintenanceTest {
    private static final int LAST = 9;

    private static final class Running {
        final MemoryDirectory files = MemoryDirectory.fresh();
        final DataDirectory data = files.start();
        final Maintenance maintenance = new Maintenance(data);

        Running() {
            for (int counter = 1; counter <= LAST; counter++) {
                append(counter);
                if (counter % 3 == 0 && counter < LAST) {
                    data.log().roll();
                    data.writeSnapshot(treeUpTo(counter));
                }
            }
        }

        void append(int counter) {
            data.log().append(Txns.at(1, counter));
            data.log().flush();
        }

        @Nullable
        FileDamage check() throws IOException {
            return new FileCheck(data, _ -> {}).inAllFiles();
        }

        void heal() throws IOException {
            FileDamage damage = Objects.requireNonNull(check(), "the damage is not found");
            assertThat(maintenance.heal(damage, maintenance.roll(), treeUpTo(LAST)))
                    .isTrue();
        }

        void assertRestartsAt(int counter) {
            files.disk.crash(new Random(1), Unsynced.LOST);
            assertThat(files.load().state().digest())
                    .isEqualTo(treeUpTo(counter).digest());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "log.100000001",
                "log.100000004",
                "log.100000007",
                "snapshot.0",
                "snapshot.100000003",
                "snapshot.100000006"
            })
    void aDamagedFileIsSetAsideAndLeavesNoGap(String name) throws IOException {
        Running server = new Running();
        server.files.damage(name);
        assertThat(Objects.requireNonNull(server.check()).problem()).contains(name);

        server.heal();
        server.append(LAST + 1);

        assertThat(server.files.has("damaged-1-" + name)).isTrue();
        assertThat(server.check()).isNull();
        // Each remaining snapshot is a valid fallback.
        for (var snapshot : server.data.listHistory().snapshots()) {
            server.assertRestartsAt(LAST + 1);
            server.files.delete(String.valueOf(snapshot.path().getFileName()));
        }
    }

    @Test
    void missingAndTruncatedFilesHeal() throws IOException {
        Running truncated = new Running();
        truncated.files.write("log.100000007", Arrays.copyOf(truncated.files.content("log.100000007"), 16));
        Running withoutLog = new Running();
        withoutLog.files.delete("log.100000007");
        Running withoutAnything = new Running();
        withoutAnything.files.logsAndSnapshots().forEach(withoutAnything.files::delete);

        for (Running server : List.of(truncated, withoutLog, withoutAnything)) {
            server.heal();
            assertThat(server.check()).isNull();
            server.assertRestartsAt(LAST);
        }
    }

    @Test
    void aPowerFailureWhileHealingOrCompactingLosesNothing() throws IOException {
        for (boolean compacts : List.of(false, true)) {
            boolean finished = false;
            for (int end = 1; !finished; end++) {
                Running server = new Running();
                server.files.damage("log.100000001");
                server.files.disk.losePowerDuringOperation(end);
                try {
                    if (compacts) {
                        assertThat(server.maintenance.compact(server.maintenance.roll(), treeUpTo(LAST)))
                                .isPositive();
                        assertThat(server.files.logsAndSnapshots()).containsExactly("snapshot.100000009");
                    } else {
                        server.heal();
                    }
                    finished = true;
                } catch (FaultyDisk.PowerLost _) {
                    // The injected fault.
                }
                server.files.disk.crash(new Random(end), Unsynced.EITHER);
                server.assertRestartsAt(LAST);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"append", "roll", "purge", "compact", "truncate", "install"})
    void aChangeAfterAnyReadIsNoDamage(String change) throws IOException {
        AtomicInteger reads = new AtomicInteger();
        assertThat(new FileCheck(new Running().data, _ -> reads.incrementAndGet()).inAllFiles())
                .isNull();
        for (int at = 1; at <= reads.get(); at++) {
            Running server = new Running();
            AtomicInteger left = new AtomicInteger(at);
            FileCheck check = new FileCheck(server.data, _ -> {
                if (left.decrementAndGet() == 0) {
                    assertThatCode(() -> apply(change, server)).doesNotThrowAnyException();
                }
            });
            assertThat(check.inAllFiles()).as("after read %d", at).isNull();
        }
    }

    private static void apply(String change, Running server) throws Exception {
        switch (change) {
            case "append" -> server.append(LAST + 1);
            case "roll" -> server.maintenance.roll();
            case "purge" -> server.data.purge(1);
            case "compact" -> server.maintenance.compact(server.maintenance.roll(), treeUpTo(LAST));
            case "truncate" -> server.data.truncate(Zxid.of(1, 7));
            default -> server.data.installSnapshot(treeUpTo(6));
        }
    }

    @Test
    void smallFilesAreWrittenAgain() {
        Running server = new Running();
        server.data.recordStart(5000);
        new RosterFile(server.data.rosterFile()).write(Roster.EMPTY);
        assertThat(server.maintenance.smallFileProblem()).isNull();
        for (String name : List.of(EpochFiles.ACCEPTED, EpochFiles.CURRENT, StartTimes.NAME, RejoinFiles.ROSTER)) {
            server.files.damage(name);
            assertThat(server.maintenance.smallFileProblem()).contains(name);
            assertThat(server.maintenance.rewriteSmallFiles()).isTrue();
            assertThat(server.maintenance.smallFileProblem()).isNull();
        }
        assertThat(server.files.epoch(EpochFiles.ACCEPTED)).isEqualTo("9");
    }

    @Test
    void aLogThatCannotServeALearnerIsChecked() throws IOException {
        Running server = new Running();
        List<LogFile> suspects = new ArrayList<>();
        server.data.log().reportSuspectsTo(suspects::add);
        server.files.damage("log.100000004");

        try (HistoryReader txns = server.data.log().history(Zxid.of(1, 4), Zxid.of(1, LAST))) {
            assertThatIOException().isThrownBy(txns::next);
        }

        FileDamage damage = new FileCheck(server.data, _ -> {}).near(suspects.getFirst());
        assertThat(Objects.requireNonNull(damage).problem()).contains("log.100000004");
    }
}
