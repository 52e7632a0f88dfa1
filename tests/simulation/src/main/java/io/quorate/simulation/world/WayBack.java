package io.quorate.simulation.world;

import io.quorate.model.Zxid;
import io.quorate.runtime.disk.StorageWork;
import io.quorate.simulation.report.InvariantViolation;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.EpochFiles;
import io.quorate.storage.directory.RejoinMarker;
import io.quorate.storage.directory.StorageSettings;
import io.quorate.storage.log.LogFile;
import io.quorate.storage.log.LogReader;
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

    private final Machine machine;
    private final StorageSettings settings;
    private final FaultyDisk files;

    private WayBack(Machine machine, StorageSettings settings) {
        this.machine = machine;
        this.settings = settings;
        files = machine.disk().copy();
    }

    /// Checks a copy of the disk, as a kill or a power failure would leave it now.
    static void check(World world, Machine machine) {
        if (machine.diskState().wasEverDamaged()) {
            return;
        }
        WayBack check = new WayBack(
                machine,
                ServerProcess.storage(world.setting(), machine.diskState().mayBeNew()));
        // A generator of its own, so that the check does not change the run.
        SplittableRandom random = new SplittableRandom(world.scheduler().nowNanos());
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

    private void compare(Zxid last) {
        DataDirectory directory = DataDirectory.open(files, Machine.DATA, Machine.LOGS, settings);
        Zxid own = StorageWork.recover(directory).tree().zxid();
        // A rejoining server has given up its history.
        if (directory.rejoinMarker() == RejoinMarker.NONE && !own.equals(last)) {
            throw violation("finds a history up to %s, but Quorate one up to %s", last, own);
        }
    }

    private InvariantViolation violation(String what, Object... values) {
        return new InvariantViolation(
                "I-WAY-BACK", "on the files of server %s, ZooKeeper %s", machine.id(), what.formatted(values));
    }
}
