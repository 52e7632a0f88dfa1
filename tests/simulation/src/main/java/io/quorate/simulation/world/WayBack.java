package io.quorate.simulation.world;

import io.quorate.model.Zxid;
import io.quorate.runtime.disk.StorageWork;
import io.quorate.simulation.report.Guarantee;
import io.quorate.simulation.report.InvariantViolation;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.EpochFiles;
import io.quorate.storage.directory.RejoinMarker;
import io.quorate.storage.directory.StorageSettings;
import io.quorate.storage.log.LogFile;
import io.quorate.storage.log.LogReader;
import io.quorate.storage.memory.DiskOperation;
import io.quorate.storage.memory.FaultyDisk;
import io.quorate.storage.snapshot.SnapshotFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;

/// I-WAY-BACK: ZooKeeper starts on the files that a crash leaves, and finds the history that Quorate finds.
///
/// It follows the rules of ZooKeeper's start, which knows nothing of Quorate's temporary files and completes nothing.
/// One refusal is not checked: a power failure may tear a record in the middle, as it does in ZooKeeper's own log.
final class WayBack {
    private static final Path SNAPSHOTS = Machine.DATA.resolve("version-2");
    private static final Path LOGS = Machine.LOGS.resolve("version-2");

    /// The check recovers a copy of the disk, which takes too long for every operation.
    private static final int SAMPLE_OPERATIONS = 50;

    private final Machine machine;
    private final StorageSettings settings;
    private final FaultyDisk files;

    private WayBack(Machine machine, StorageSettings settings) {
        this.machine = machine;
        this.settings = settings;
        files = machine.disk().copy();
    }

    /// Few crashes hit the short time in which a file is new. This checks some operations of a batch that creates one.
    static FaultyDisk.Interruption sampling(World world, Machine machine) {
        boolean[] hasCreated = {false};
        return (operation, _) -> {
            if (hasCreated[0] && random(world, machine).nextInt(SAMPLE_OPERATIONS) == 0) {
                check(world, machine);
            }
            hasCreated[0] |= operation == DiskOperation.CREATE;
        };
    }

    /// Not one of the run's generators, so that the check does not change the run.
    private static SplittableRandom random(World world, Machine machine) {
        return new SplittableRandom(
                world.scheduler().nowNanos() + machine.disk().operations());
    }

    /// Checks a copy of the disk, as a kill or a power failure would leave it now.
    static void check(World world, Machine machine) {
        if (machine.diskState().wasEverDamaged()) {
            return;
        }
        WayBack check = new WayBack(
                machine,
                ServerProcess.storage(world.setting(), machine.diskState().mayBeNew()));
        SplittableRandom random = random(world, machine).split();
        if (random.nextBoolean()) {
            check.files.crash(random, FaultyDisk.Unsynced.EITHER);
        }
        try {
            check.compare(check.startZooKeeper());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns the last zxid of its history.
    private Zxid startZooKeeper() throws IOException {
        List<SnapshotFile> snapshots = SnapshotFile.in(files, SNAPSHOTS);
        List<LogFile> logs = LogFile.in(files, LOGS);
        if (snapshots.isEmpty() && !logs.isEmpty()) {
            throw violation("refuses %s without a snapshot", logs.getFirst());
        }
        Zxid last = snapshots.isEmpty() ? Zxid.ZERO : snapshots.getFirst().zxid();
        for (int i = 0; i < logs.size(); i++) {
            if (i == logs.size() - 1 || logs.get(i + 1).first().isAfter(last)) {
                last = replay(logs.get(i), last);
            }
        }
        checkEpoch(last);
        return last;
    }

    private void checkEpoch(Zxid last) {
        String current = firstLine(EpochFiles.CURRENT);
        if (!current.isEmpty()
                && last.epoch() > Long.parseLong(current)
                && !firstLine(EpochFiles.CURRENT + ".tmp").equals(Long.toString(last.epoch()))) {
            throw violation("refuses the current epoch %s, which is older than the last zxid %s", current, last);
        }
    }

    /// Empty if there is no such file.
    private String firstLine(String name) {
        Path file = SNAPSHOTS.resolve(name);
        String text = files.exists(file) ? new String(files.contentOf(file), StandardCharsets.US_ASCII) : "";
        return text.lines().findFirst().orElse("");
    }

    private Zxid replay(LogFile log, Zxid before) throws IOException {
        try (LogReader reader = LogReader.open(files, log, settings.maxRecordBytes())) {
            if (reader.validBytes() == 0 && files.size(log.path()) > 0) {
                throw violation("refuses %s: %s", log, reader.problem());
            }
            Zxid last = before;
            for (LogReader.Entry entry = reader.next(); entry != null; entry = reader.next()) {
                if (entry.zxid().isAfter(last)) {
                    if (!entry.zxid().follows(last) || reader.previous().isAfter(last)) {
                        throw violation("misses the txns between %s and %s", last, entry.zxid());
                    }
                    last = entry.zxid();
                }
            }
            return last;
        }
    }

    private void compare(Zxid last) throws IOException {
        String hex = Long.toHexString(last.value());
        boolean isInstalled = files.exists(SNAPSHOTS.resolve(SnapshotFile.PREFIX + hex))
                && files.exists(SNAPSHOTS.resolve(DataDirectory.UNFINISHED_PREFIX + "installation." + hex));
        DataDirectory directory = DataDirectory.open(files, Machine.DATA, Machine.LOGS, settings);
        Zxid own = StorageWork.recover(directory).tree().zxid();
        // What stays for ZooKeeper's sake must be gone before the log continues.
        if (isInstalled && !LogFile.in(files, LOGS).isEmpty()) {
            throw Guarantee.I_LOG_CONTIGUOUS.violation(
                    "server %s keeps a log that the snapshot at %s replaces", machine.id(), last);
        }
        // A rejoining server has given up its history.
        if (directory.rejoinMarker() == RejoinMarker.NONE && !own.equals(last)) {
            throw violation("finds a history up to %s, but Quorate one up to %s", last, own);
        }
    }

    private InvariantViolation violation(String what, Object... values) {
        return Guarantee.I_WAY_BACK.violation(
                "on the files of server %s, ZooKeeper %s", machine.id(), what.formatted(values));
    }
}
