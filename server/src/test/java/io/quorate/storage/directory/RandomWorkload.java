package io.quorate.storage.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Zxid;
import io.quorate.protocol.snapshot.SnapshotEncoder.Sections;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.Recovered;
import io.quorate.runtime.disk.StorageWork;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.directory.DurabilityModel.Point;
import io.quorate.storage.log.LogFile;
import io.quorate.storage.memory.DiskOperation;
import io.quorate.storage.memory.FaultyDisk;
import io.quorate.storage.memory.FaultyDisk.Stopped;
import io.quorate.storage.memory.FaultyDisk.Unsynced;
import io.quorate.storage.snapshot.SnapshotFile;
import io.quorate.storage.snapshot.SnapshotForm;
import io.quorate.tree.Tree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Runs one server's storage through several processes on a failing disk: random commands, snapshots that are
/// interleaved with further commands, and purges. After each process ends, recovery is checked against the
/// {@link DurabilityModel}. At random points, so is recovery from a power loss at that moment.
final class RandomWorkload {
    /// The storage thread and the snapshot thread may interleave at these; directory changes are mutually exclusive.
    private static final Set<DiskOperation> ON_CONTENT = EnumSet.of(
            DiskOperation.READ, DiskOperation.CREATE, DiskOperation.WRITE, DiskOperation.RESIZE, DiskOperation.SYNC);

    private static final Path DATA = Path.of("/data");
    private static final Path LOGS = Path.of("/logs");

    private static final List<EnumSet<DiskOperation>> FAILING_OPERATIONS = List.of(
            EnumSet.allOf(DiskOperation.class),
            EnumSet.of(DiskOperation.SYNC),
            EnumSet.of(DiskOperation.SYNC_DIRECTORY),
            EnumSet.of(DiskOperation.RENAME),
            EnumSet.of(DiskOperation.WRITE, DiskOperation.RESIZE),
            EnumSet.of(DiskOperation.CREATE),
            EnumSet.of(DiskOperation.DELETE),
            EnumSet.of(DiskOperation.READ, DiskOperation.LIST));

    private final RandomGenerator random;
    private final String name;
    private final StorageSettings settings;
    private final FaultyDisk disk = new FaultyDisk();
    private final DurabilityModel model = new DurabilityModel();
    private final Queue<Tree> snapshots = new ArrayDeque<>();
    private final Counters counters;
    private @Nullable DataDirectory data;
    private @Nullable StorageWork work;
    private int serial;

    /// The last zxid that the most recently installed history shares with the previous one.
    private Zxid shared = Zxid.ZERO;

    /// Counts the events, so that a test can check that each kind has occurred.
    static final class Counters {
        int truncated;
        int refused;
        int installed;
        int snapshotsWritten;
        int snapshotsDropped;
        int purged;
        int interruptions;
        int ended;
        int failed;
        int full;
        int startsFailed;
    }

    RandomWorkload(long seed, Counters counters) {
        this.random = new SplittableRandom(seed);
        this.name = "seed " + seed;
        this.counters = counters;
        this.settings = new StorageSettings(
                random.nextInt(3) * 3000L,
                random.nextInt(2) * 3000L,
                true,
                random.nextInt(1, 30),
                1 << 16,
                true,
                random.nextInt(4) > 0,
                false,
                form(random));
    }

    private static SnapshotForm form(RandomGenerator random) {
        SnapshotForm.Compression[] all = SnapshotForm.Compression.values();
        return new SnapshotForm(
                all[random.nextInt(all.length)], new Sections(random.nextBoolean(), random.nextBoolean()));
    }

    void run() throws IOException {
        for (int process = 1; process <= 6; process++) {
            String situation = name + ", process " + process;
            start(situation);
            setFault();
            try {
                runSteps(random.nextInt(1, 40));
                close();
                situation += " after a clean shutdown";
            } catch (Stopped stopped) {
                counters.ended++;
                situation += " after " + stopped.getMessage();
            } catch (StorageFailure failure) {
                counters.failed++;
                situation += " after " + failure.getMessage();
            }
            disk.interruptedBy(null);
            endProcess();
            runFailingStarts();
            disk.capacity(Long.MAX_VALUE);
            restartTwiceAndCheck(situation);
        }
    }

    private void restartTwiceAndCheck(String situation) throws IOException {
        start(situation);
        // The recovered state must be durable.
        disk.crash(random, Unsynced.LOST);
        start(situation + ", started twice");
        disk.crash(random, Unsynced.LOST);
    }

    // ---- starts and ends

    private void start(String situation) throws IOException {
        snapshots.clear();
        DataDirectory opened = DataDirectory.open(disk, DATA, LOGS, settings);
        Recovered found = StorageWork.recover(opened);
        model.checkRecovered(situation, found);
        model.adopt(found);
        data = opened;
        work = new StorageWork(opened, null, snapshots::add, this::onReply);
        for (String file : disk.list(DATA.resolve("version-2"))) {
            assertThat(file)
                    .as(situation)
                    .matches(
                            KeptSetsTest.ANY_PREFIX + "snapshot\\.[0-9a-f]+(\\.gz|\\.snappy)?|(accepted|current)Epoch");
        }
    }

    private void setFault() {
        int operation = random.nextInt(1, 120);
        switch (random.nextInt(5)) {
            case 0, 1 -> disk.losePowerDuringOperation(operation);
            case 2 -> disk.killDuringOperation(operation, random);
            case 3 ->
                disk.failFromOperation(operation, FAILING_OPERATIONS.get(random.nextInt(FAILING_OPERATIONS.size())));
            default -> disk.capacity(disk.bytesUsed() + random.nextInt(12_000));
        }
    }

    private void endProcess() {
        Unsynced[] outcomes = Unsynced.values();
        if (random.nextInt(4) > 0) {
            disk.crash(random, outcomes[random.nextInt(outcomes.length)]);
        } else {
            disk.restartProcess();
        }
    }

    /// Starts that fail because of a power loss or a full disk.
    private void runFailingStarts() {
        for (int tries = random.nextInt(3); tries > 0; tries--) {
            disk.losePowerDuringOperation(random.nextInt(1, 15));
            try {
                StorageWork.recover(DataDirectory.open(disk, DATA, LOGS, settings));
            } catch (Stopped _) {
                counters.startsFailed++;
            } catch (StorageFailure failure) {
                assertThat(failure).as(name).hasMessageContaining("no space left");
                counters.full++;
            }
            disk.crash(random, Unsynced.EITHER);
        }
    }

    private void close() {
        if (data != null) {
            data.close();
        }
        model.checkAllAnswered();
    }

    // ---- one process

    private void runSteps(int steps) {
        for (int step = 0; step < steps; step++) {
            switch (random.nextInt(6)) {
                case 0 -> writeSnapshot();
                case 1 -> purge();
                default -> executeRandomCommands();
            }
        }
    }

    private void executeRandomCommands() {
        List<Effect.StorageCommand> commands = commands();
        model.submit(commands);
        if (work != null) {
            work.execute(commands);
        }
        model.checkAllAnswered();
    }

    private void writeSnapshot() {
        Tree tree = snapshots.poll();
        if (tree != null && data != null) {
            interleaveCommands(2);
            if (data.writeSnapshot(tree)) {
                counters.snapshotsWritten++;
                checkSnapshotIsThere(tree.zxid());
            } else {
                counters.snapshotsDropped++;
            }
            interleaveCommands(0);
        }
    }

    private void checkSnapshotIsThere(Zxid zxid) {
        FaultyDisk copy = disk.copy();
        copy.crash(random, Unsynced.LOST);
        assertThat(copy.exists(SnapshotFile.named(
                                DATA.resolve("version-2"),
                                zxid,
                                settings.snapshots().compression())
                        .path()))
                .as(name + ": snapshot at " + zxid)
                .isTrue();
    }

    private void purge() {
        if (data != null) {
            interleaveCommands(3);
            data.purge(random.nextInt(1, 4));
            interleaveCommands(0);
            counters.purged++;
        }
    }

    /// Lets the storage thread run between the snapshot thread's disk operations.
    private void interleaveCommands(int oneIn) {
        if (oneIn == 0) {
            disk.interruptedBy(null);
            return;
        }
        disk.interruptedBy((operation, _) -> {
            if (ON_CONTENT.contains(operation) && random.nextInt(oneIn) == 0) {
                counters.interruptions++;
                executeRandomCommands();
            }
        });
    }

    private void onReply(Event event) {
        switch (event) {
            case Event.LogTruncated truncated -> {
                counters.truncated++;
                forgetSnapshotsAfter(truncated.tree().zxid());
            }
            case Event.SnapshotInstalled _ -> {
                counters.installed++;
                forgetSnapshotsAfter(shared);
            }
            case Event.TruncationRefused(Zxid zxid) -> {
                counters.refused++;
                checkRefusal(zxid);
            }
            default -> {}
        }
        model.onReply(event);
        if (random.nextInt(6) == 0) {
            checkCopy(event);
        }
    }

    /// A server snapshots only committed state, which is never truncated.
    private void forgetSnapshotsAfter(Zxid zxid) {
        snapshots.removeIf(tree -> tree.zxid().isAfter(zxid));
    }

    /// A truncation may be refused only if the zxid is missing, or no snapshot is old enough.
    private void checkRefusal(Zxid zxid) {
        try {
            boolean hasOldEnoughSnapshot = disk.copy().list(DATA.resolve("version-2")).stream()
                    .map(file -> LogFile.parseZxid(SnapshotFile.PREFIX, file))
                    .anyMatch(base -> base != null && base.isAtMost(zxid));
            assertThat(hasOldEnoughSnapshot && DurabilityModel.indexOf(model.durable(), zxid) >= 0)
                    .as(name + ": truncation to " + zxid + " refused")
                    .isFalse();
        } catch (IOException failure) {
            throw new AssertionError(failure);
        }
    }

    /// Checks that the acknowledged state survives an immediate power loss.
    private void checkCopy(Event event) {
        FaultyDisk copy = disk.copy();
        copy.crash(random, random.nextBoolean() ? Unsynced.LOST : Unsynced.EITHER);
        Recovered found = StorageWork.recover(DataDirectory.open(copy, DATA, LOGS, settings));
        model.checkRecovered(name + ", copied after " + event, found);
    }

    // ---- random commands

    private List<Effect.StorageCommand> commands() {
        List<Effect.StorageCommand> commands = new ArrayList<>();
        Point end = model.durable().getLast();
        long accepted = model.accepted();
        long current = model.current();
        for (int count = random.nextInt(1, 7); count > 0; count--) {
            switch (random.nextInt(12)) {
                case 0 -> {
                    accepted += random.nextInt(1, 3);
                    commands.add(new Effect.SaveEpochs(accepted, current));
                }
                case 1 -> {
                    current = Math.max(current, accepted - random.nextInt(2));
                    commands.add(new Effect.SaveEpochs(accepted, current));
                }
                case 2, 3 -> {
                    Tree tree = model.durable()
                            .get(random.nextInt(model.durable().size()))
                            .tree();
                    if (!tree.zxid().equals(Zxid.ZERO)) {
                        commands.add(new Effect.TakeSnapshot(tree));
                    }
                }
                case 4 -> {
                    // A server that looks for a leader saves its epochs before it can receive a
                    // TRUNC.
                    commands.add(new Effect.SaveEpochs(
                            accepted, Math.max(current, end.zxid().epoch())));
                    commands.add(new Effect.TruncateLog(randomTruncationZxid()));
                    return commands;
                }
                case 5 -> {
                    if (random.nextBoolean()) {
                        Tree another = anotherHistory(accepted + 1);
                        commands.add(new Effect.SaveEpochs(accepted + 1, current));
                        commands.add(
                                accepted % 2 == 0
                                        ? new Effect.InstallSnapshot(another)
                                        : new Effect.ReplaceState(another));
                        return commands;
                    }
                }
                default -> {
                    for (int txns = random.nextInt(1, 5); txns > 0; txns--) {
                        // Txns are logged only for accepted epochs.
                        LoggedTxn txn = txn(next(end.zxid(), accepted));
                        commands.add(new Effect.Append(txn));
                        end = end.then(txn);
                    }
                }
            }
        }
        return commands;
    }

    private Zxid next(Zxid last, long accepted) {
        boolean newEpoch = last.epoch() < accepted && random.nextInt(4) == 0;
        return newEpoch ? Zxid.of(random.nextLong(last.epoch() + 1, accepted + 1), 1) : last.next();
    }

    private Zxid randomTruncationZxid() {
        List<Point> durable = model.durable();
        if (random.nextInt(8) == 0) {
            return model.end().next();
        }
        int near = Math.max(0, durable.size() - 1 - random.nextInt(12));
        return durable.get(near).zxid();
    }

    /// The state of a leader that shares a prefix of this history.
    private Tree anotherHistory(long epoch) {
        List<Point> durable = model.durable();
        Point end = durable.get(random.nextInt(durable.size()));
        shared = end.zxid();
        for (int count = random.nextInt(3); count > 0; count--) {
            end = end.then(txn(end.zxid().next()));
        }
        Zxid zxid = Zxid.of(epoch, 1);
        for (int count = random.nextInt(1, 4); count > 0; count--) {
            end = end.then(txn(zxid));
            zxid = zxid.next();
        }
        return end.tree();
    }

    /// Each txn is unique, so a truncated txn is recognized if it reappears.
    private LoggedTxn txn(Zxid zxid) {
        serial++;
        String content = random.nextInt(5) == 0 ? "long ".repeat(random.nextInt(400)) : "";
        return random.nextInt(8) == 0 ? Txns.failed(zxid) : Txns.create(zxid, "/t" + serial, content);
    }
}
