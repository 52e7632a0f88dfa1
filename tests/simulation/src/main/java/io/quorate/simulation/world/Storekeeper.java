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

/// A process's storage thread and snapshot thread, as far as they have something to do. What waits for
/// the disk is written together once the disk is free. A snapshot is written at some time after it was
/// asked for, and the storage thread goes on in the middle of it.
final class Storekeeper {
    private static final long SNAPSHOT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long SURVEY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /// More operations than this are rarely needed for what is on its way to the disk.
    private static final int SOME_OPERATIONS = 10;

    private final World world;
    private final ServerProcess process;
    private final Store store;
    private final @Nullable DataDirectory directory;
    private final ArrayDeque<Tree> snapshots = new ArrayDeque<>();
    private List<Effect.StorageOrder> waiting = new ArrayList<>();
    private List<Effect.StorageOrder> inHand = new ArrayList<>();
    private boolean busy;

    /// Stays set if the storage thread's work throws.
    private boolean storageFailed;

    /// Which visit to the disk is the last begun: of a visit that was shortened, the planned end no longer counts.
    private int visit;

    /// @param directory null for a server of another make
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

    /// What a slow disk would have taken minutes for takes no longer than usual from now on.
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

    /// Whether the process is there and awake; if it sleeps, `later` happens when it wakes up.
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
            world.count("snapshot overtaken by a new history");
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
            world.count("housekeeping failed");
        }
    }

    /// Lets the storage thread do what it has in hand between two operations of the snapshot thread,
    /// where that holds no lock: while it writes the file under its preliminary name.
    private void interruptSomewhere(FaultyDisk disk) {
        int[] operationsLeft = {process.machine().random().nextInt(SOME_OPERATIONS)};
        disk.interruptedBy((operation, path) -> {
            if (path.toString().contains("unfinished-") && operationsLeft[0]-- == 0 && !inHand.isEmpty()) {
                world.count("storage work in the middle of a snapshot");
                workOff();
            }
        });
    }

    // ---- what reads the log for learners

    /// At some time, as whoever reads the log has others to read for.
    void survey(Effect.SurveyLog order) {
        world.timeline().after(process.machine().random().nextLong(SURVEY_NANOS), () -> surveyNow(order));
    }

    private void surveyNow(Effect.SurveyLog order) {
        if (isPossible(() -> surveyNow(order))) {
            process.touchDisk(() -> {
                Event answer = MissedTxns.survey(log(), order, () -> true);
                world.count(answer instanceof Event.LogSurveyed ? "log proven" : "log unproven");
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

    // ----

    /// The process ends. It may just be in the middle of writing: then some of it gets done.
    void end() {
        for (Effect.StorageOrder order : inHand) {
            world.count("ended with " + order.getClass().getSimpleName() + " on its way to the disk");
        }
        if (!inHand.isEmpty() && process.machine().random().nextBoolean()) {
            FaultyDisk disk = process.machine().disk();
            disk.loseInsideOperation(1 + process.machine().random().nextInt(SOME_OPERATIONS));
            try {
                workOff();
                world.count("ended after its last write, before it knew");
            } catch (Stopped | StorageFailure _) {
                world.count("ended in the middle of a write");
            }
        }
        inHand = List.of();
        waiting.clear();
        snapshots.clear();
    }
}
