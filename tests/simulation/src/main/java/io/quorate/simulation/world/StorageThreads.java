package io.quorate.simulation.world;

import io.quorate.model.Invariant;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.runtime.disk.MissedTxns;
import io.quorate.runtime.disk.StorageWork;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.log.TxnLog;
import io.quorate.storage.memory.DiskOperation;
import io.quorate.storage.memory.FaultyDisk;
import io.quorate.storage.memory.FaultyDisk.Stopped;
import io.quorate.tree.Tree;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Simulates the storage thread and the snapshot thread of a process. Queued commands are written as one batch
/// when the disk is free. A snapshot is written after a random delay, interleaved with the storage thread's
/// work.
final class StorageThreads {
    private static final long SNAPSHOT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long MAX_SCAN_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /// A batch of commands rarely needs more disk operations than this.
    private static final int TYPICAL_MAX_OPERATIONS = 10;

    private final World world;
    private final ServerProcess process;
    private final Machine machine;
    private final Consumer<List<Effect.StorageCommand>> store;
    private final @Nullable DataDirectory directory;
    private final ArrayDeque<Tree> snapshots = new ArrayDeque<>();
    private List<Effect.StorageCommand> waiting = new ArrayList<>();
    private List<Effect.StorageCommand> batch = new ArrayList<>();
    private boolean busy;

    /// Stays set if the storage thread throws.
    private boolean storageFailed;

    /// Numbers the scheduled completions of batches. After a disk repair reschedules a batch, the old one is
    /// ignored.
    private int completionNumber;

    /// @param directory null for a ZooKeeper model
    StorageThreads(World world, ServerProcess process, @Nullable DataDirectory directory) {
        this.world = world;
        this.process = process;
        machine = process.machine();
        this.directory = directory;
        store = directory == null
                ? this::executeOnModel
                : new StorageWork(directory, machine.configFiles().open(), this::snapshotLater, this::done)::execute;
    }

    void submit(Effect.StorageCommand order) {
        waiting.add(order);
        begin();
    }

    private void begin() {
        if (!busy && !waiting.isEmpty()) {
            busy = true;
            batch = waiting;
            waiting = new ArrayList<>();
            finishLater();
        }
    }

    private void finishLater() {
        int current = ++completionNumber;
        world.scheduler().after(machine.flushNanos(), () -> finish(current));
    }

    /// Reschedules the current batch at normal disk speed.
    void diskRepaired() {
        if (busy) {
            finishLater();
        }
    }

    private void finish(int current) {
        if (current == completionNumber && process.canRunNow(() -> finish(current))) {
            FaultyDisk disk = machine.disk();
            disk.interruptedBy(WayBack.sampling(world, machine));
            process.useDisk(this::executeBatch);
            disk.interruptedBy(null);
            busy = false;
            begin();
        }
    }

    private void executeBatch() {
        List<Effect.StorageCommand> orders = batch;
        batch = List.of();
        storageFailed = true;
        store.accept(orders);
        storageFailed = false;
    }

    private void executeOnModel(List<Effect.StorageCommand> orders) {
        if (onModel(model -> model.execute(orders, this::done))) {
            for (Effect.StorageCommand order : orders) {
                if (order instanceof Effect.TakeSnapshot(Tree tree)) {
                    snapshotLater(tree);
                }
            }
        }
    }

    /// Writes to the disk of a ZooKeeper model, and ends its process if that fails.
    private boolean onModel(Predicate<ForeignServer> write) {
        boolean written = write.test(Objects.requireNonNull(machine.foreign()));
        if (!written) {
            machine.kill("its disk failed");
        }
        return written;
    }

    private void done(Event answer) {
        world.listeners().stored(machine, answer);
        process.post(answer);
    }

    // ---- the snapshot thread

    private void snapshotLater(Tree tree) {
        snapshots.add(tree);
        if (snapshots.size() == 1) {
            world.scheduler().after(machine.random().nextLong(SNAPSHOT_NANOS), this::snapshot);
        }
    }

    private void snapshot() {
        if (!process.canRunNow(this::snapshot)) {
            return;
        }
        Tree tree = snapshots.getFirst();
        FaultyDisk disk = machine.disk();
        interleaveStorageThread(disk);
        process.useDisk(() -> {
            housekeeping(() -> write(tree));
            process.post(new Event.SnapshotTaken(tree.zxid()));
        });
        disk.interruptedBy(null);
        snapshots.pollFirst();
        if (!snapshots.isEmpty()) {
            world.scheduler().after(SNAPSHOT_NANOS, this::snapshot);
        }
    }

    private void write(Tree tree) {
        if (directory == null ? onModel(model -> model.writeSnapshot(tree)) : directory.writeSnapshot(tree)) {
            world.count("snapshot taken");
            world.listeners().filesChanged(machine, tree.zxid());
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
            if (storageFailed || directory == null || !machine.hasDiskErrors()) {
                throw failure;
            }
            world.count("snapshot or purge failed");
        }
    }

    /// Runs the storage thread's current batch between two disk operations of the snapshot thread. This happens
    /// only while the snapshot thread writes its temporary file, as it holds no lock then. It holds one
    /// while it renames the file.
    private void interleaveStorageThread(FaultyDisk disk) {
        int[] operationsLeft = {machine.random().nextInt(TYPICAL_MAX_OPERATIONS)};
        disk.interruptedBy((operation, path) -> {
            if (path.toString().contains(DataDirectory.UNFINISHED_PREFIX)
                    && operationsLeft[0]-- == 0
                    && !batch.isEmpty()) {
                if (operation == DiskOperation.RENAME) {
                    batch.forEach(order -> world.count(
                            "rename of a snapshot delays " + order.getClass().getSimpleName()));
                } else {
                    world.count("storage work during a snapshot");
                    executeBatch();
                }
            }
        });
    }

    // ---- reading the log for learners

    /// Scans the log after a random delay, as the reader thread also serves other learners.
    void scanLog(Effect.SearchLog order) {
        world.scheduler().after(machine.random().nextLong(MAX_SCAN_DELAY_NANOS), () -> scanLogNow(order));
    }

    private void scanLogNow(Effect.SearchLog order) {
        if (process.canRunNow(() -> scanLogNow(order))) {
            process.useDisk(() -> {
                Event answer = MissedTxns.scan(log(), order, () -> true);
                world.count(
                        answer instanceof Event.LogPositionFound
                                ? "log usable for a DIFF"
                                : "log not usable for a DIFF");
                process.post(answer);
            });
        }
    }

    MissedTxns read(Effect.SendLog order) {
        int[] piecesBytes = {1, 500, 20_000};
        return new MissedTxns(log(), order, piecesBytes[machine.random().nextInt(piecesBytes.length)]);
    }

    private TxnLog log() {
        return Invariant.requireNonNull(directory, "server %s has no log files", machine.id())
                .log();
    }

    void purge(int retained) {
        process.useDisk(() -> housekeeping(() -> {
            if (directory != null) { // The model keeps only a few snapshots anyway.
                directory.purge(retained);
            }
            world.count("purge");
            world.listeners().filesChanged(machine, process.logic().tree().zxid());
        }));
    }

    // ---- shutdown

    /// Called when the process ends. The current batch may be written completely, partly or not at all.
    void end() {
        for (Effect.StorageCommand order : batch) {
            world.count("stopped with pending " + order.getClass().getSimpleName());
        }
        if (!batch.isEmpty() && machine.random().nextBoolean()) {
            FaultyDisk disk = machine.disk();
            disk.losePowerDuringOperation(1 + machine.random().nextInt(TYPICAL_MAX_OPERATIONS));
            try {
                executeBatch();
                world.count("stopped after a write, before its result");
            } catch (Stopped | StorageFailure _) {
                world.count("stopped during a write");
            }
        }
        batch = List.of();
        waiting.clear();
        snapshots.clear();
        if (directory != null) {
            WayBack.check(world, machine);
        }
    }
}
