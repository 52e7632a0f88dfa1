package io.quorate.simulation.world;

import io.quorate.model.Invariant;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.runtime.disk.MissedTxns;
import io.quorate.runtime.disk.StorageWork;
import io.quorate.storage.DataDirectory;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.log.TxnLog;
import io.quorate.storage.memory.FaultyDisk;
import io.quorate.storage.memory.FaultyDisk.Stopped;
import io.quorate.tree.Tree;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Simulates the storage thread and the snapshot thread of a process. Queued commands are written as one batch
/// when the disk is free. A snapshot is written after a random delay, interleaved with the storage thread's
/// work.
final class Storekeeper {
    private static final long SNAPSHOT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long SURVEY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /// A batch of commands rarely needs more disk operations than this.
    private static final int SOME_OPERATIONS = 10;

    private final World world;
    private final ServerProcess process;
    private final Store store;
    private final @Nullable DataDirectory directory;
    private final ArrayDeque<Tree> snapshots = new ArrayDeque<>();
    private List<Effect.StorageOrder> waiting = new ArrayList<>();
    private List<Effect.StorageOrder> inHand = new ArrayList<>();
    private boolean busy;

    /// Stays set if the storage thread throws.
    private boolean storageFailed;

    /// Numbers the scheduled completions of batches. After a disk repair reschedules a batch, the old one is
    /// ignored.
    private int visit;

    /// @param directory null for a ZooKeeper model
    Storekeeper(World world, ServerProcess process, @Nullable DataDirectory directory) {
        this.world = world;
        this.process = process;
        this.directory = directory;
        Foreign foreign = process.machine().foreign();
        store = directory == null
                ? new Store.Others(Objects.requireNonNull(foreign), process.machine(), this::snapshotLater, this::done)
                : new Store.Own(
                        directory,
                        new StorageWork(
                                directory, process.machine().configFiles().kept(), this::snapshotLater, this::done));
    }

    void order(Effect.StorageOrder order) {
        waiting.add(order);
        begin();
    }

    private void begin() {
        if (!busy && !waiting.isEmpty()) {
            busy = true;
            inHand = waiting;
            waiting = new ArrayList<>();
            finishLater();
        }
    }

    private void finishLater() {
        int current = ++visit;
        world.timeline().after(process.machine().flushNanos(), () -> finish(current));
    }

    /// Reschedules the current batch at normal disk speed.
    void diskRepaired() {
        if (busy) {
            finishLater();
        }
    }

    private void finish(int current) {
        if (current == visit && isPossible(() -> finish(current))) {
            process.touchDisk(this::workOff);
            busy = false;
            begin();
        }
    }

    /// Whether the process is running and not paused. If it is paused, schedules `later` for the end of the
    /// pause.
    private boolean isPossible(Runnable later) {
        if (process.isGone()) {
            return false;
        }
        if (process.isFrozen()) {
            world.timeline().at(process.thawsAtNanos(), later);
            return false;
        }
        return true;
    }

    private void workOff() {
        List<Effect.StorageOrder> orders = inHand;
        inHand = List.of();
        storageFailed = true;
        store.carryOut(orders);
        storageFailed = false;
    }

    private void done(Event answer) {
        world.witness().stored(process.machine(), answer);
        process.post(answer);
    }

    // ---- the snapshot thread

    private void snapshotLater(Tree tree) {
        snapshots.add(tree);
        if (snapshots.size() == 1) {
            world.timeline().after(process.machine().random().nextLong(SNAPSHOT_NANOS), this::snapshot);
        }
    }

    private void snapshot() {
        if (!isPossible(this::snapshot)) {
            return;
        }
        Tree tree = snapshots.getFirst();
        FaultyDisk disk = process.machine().disk();
        interruptSomewhere(disk);
        process.touchDisk(() -> {
            housekeeping(() -> write(tree));
            process.post(new Event.SnapshotTaken(tree.zxid()));
        });
        disk.interruptedBy(null);
        snapshots.pollFirst();
        if (!snapshots.isEmpty()) {
            world.timeline().after(SNAPSHOT_NANOS, this::snapshot);
        }
    }

    private void write(Tree tree) {
        if (store.writeSnapshot(tree)) {
            world.count("snapshot taken");
            process.tidied(tree.zxid());
        } else {
            world.count("snapshot discarded after a history change");
        }
    }

    /// A failed snapshot or purge does not end the process. A failure of the storage thread in the
    /// middle of it does.
    private void housekeeping(Runnable work) {
        try {
            work.run();
        } catch (StorageFailure failure) {
            if (storageFailed || directory == null || !process.machine().hasDiskTrouble()) {
                throw failure;
            }
            world.count("snapshot or purge failed");
        }
    }

    /// Runs the storage thread's current batch between two disk operations of the snapshot thread. This happens
    /// only while the snapshot thread writes its temporary file, as it holds no lock then.
    private void interruptSomewhere(FaultyDisk disk) {
        int[] operationsLeft = {process.machine().random().nextInt(SOME_OPERATIONS)};
        disk.interruptedBy((operation, path) -> {
            if (path.toString().contains(DataDirectory.UNFINISHED) && operationsLeft[0]-- == 0 && !inHand.isEmpty()) {
                world.count("storage work during a snapshot");
                workOff();
            }
        });
    }

    // ---- reading the log for learners

    /// Scans the log after a random delay, as the reader thread also serves other learners.
    void survey(Effect.SurveyLog order) {
        world.timeline().after(process.machine().random().nextLong(SURVEY_NANOS), () -> surveyNow(order));
    }

    private void surveyNow(Effect.SurveyLog order) {
        if (isPossible(() -> surveyNow(order))) {
            process.touchDisk(() -> {
                Event answer = MissedTxns.survey(log(), order, () -> true);
                world.count(
                        answer instanceof Event.LogSurveyed ? "log usable for a DIFF" : "log not usable for a DIFF");
                process.post(answer);
            });
        }
    }

    MissedTxns read(Effect.SendLog order) {
        int[] piecesBytes = {1, 500, 20_000};
        return new MissedTxns(
                log(), order, piecesBytes[process.machine().random().nextInt(piecesBytes.length)]);
    }

    private TxnLog log() {
        return Invariant.present(
                        directory,
                        "server %s has no log files",
                        process.machine().id())
                .log();
    }

    void purge(int retained) {
        process.touchDisk(() -> housekeeping(() -> {
            store.purge(retained);
            world.count("purge");
            process.tidied(process.logic().tree().zxid());
        }));
    }

    // ---- shutdown

    /// Called when the process ends. The current batch may be written completely, partly or not at all.
    void end() {
        for (Effect.StorageOrder order : inHand) {
            world.count("stopped with pending " + order.getClass().getSimpleName());
        }
        if (!inHand.isEmpty() && process.machine().random().nextBoolean()) {
            FaultyDisk disk = process.machine().disk();
            disk.loseInsideOperation(1 + process.machine().random().nextInt(SOME_OPERATIONS));
            try {
                workOff();
                world.count("stopped after a write, before its result");
            } catch (Stopped | StorageFailure _) {
                world.count("stopped during a write");
            }
        }
        inHand = List.of();
        waiting.clear();
        snapshots.clear();
    }
}
