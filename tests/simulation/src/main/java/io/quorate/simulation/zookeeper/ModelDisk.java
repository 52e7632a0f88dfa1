package io.quorate.simulation.zookeeper;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.Recovered;
import io.quorate.simulation.world.EnsembleSettings;
import io.quorate.simulation.world.ForeignServer;
import io.quorate.simulation.world.ServerLogic;
import io.quorate.simulation.world.ZooKeeperBug;
import io.quorate.tree.Tree;
import io.quorate.tree.TreeBuilder;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The persistent state of a model: a log, snapshots and two epochs. An executed command is durable at once.
/// The caller simulates delays, and crashes before a command.
public final class ModelDisk implements ForeignServer {
    private static final int SNAPSHOTS = 4;

    private final ServerId id;
    private final EnsembleSettings setting;
    private final Set<ZooKeeperBug> bugs;
    private final List<LoggedTxn> log = new ArrayList<>();
    private final TreeMap<Zxid, Tree> snapshots = new TreeMap<>();
    private final List<Tree> pendingSnapshots = new ArrayList<>();
    private long acceptedEpoch;
    private long currentEpoch;
    private boolean failing;
    private boolean hasFailed;
    private final List<ZooKeeperBug> triggeredBugs = new ArrayList<>();

    private ModelDisk(ServerId id, EnsembleSettings setting) {
        this.id = id;
        this.setting = setting;
        this.bugs = setting.others().bugs();
        snapshots.put(Zxid.ZERO, Tree.initial());
    }

    /// Returns null unless the settings mark the server as a ZooKeeper model.
    public static @Nullable ForeignServer at(ServerId id, EnsembleSettings setting) {
        return setting.others().has(id.value()) ? new ModelDisk(id, setting) : null;
    }

    /// A model that starts on another server's files.
    public static ForeignServer of(ServerId id, EnsembleSettings setting, Recovered files) {
        ModelDisk disk = new ModelDisk(id, setting);
        disk.setInitialState(files.tree());
        disk.acceptedEpoch = files.acceptedEpoch();
        disk.currentEpoch = files.currentEpoch();
        return disk;
    }

    @Override
    public ServerLogic boot(EnsembleConfig config) {
        // Unwritten snapshots are lost with the previous process.
        pendingSnapshots.clear();
        return new ModelServer(id, setting, config, this);
    }

    @Override
    public Recovered recovered() {
        if (snapshots.isEmpty()) {
            return new Recovered(Tree.initial(), List.of(), acceptedEpoch, currentEpoch, false);
        }
        Tree tree = snapshots.lastEntry().getValue();
        List<LoggedTxn> recent = new ArrayList<>();
        for (LoggedTxn txn : logAfter(tree.zxid())) {
            tree = tree.apply(txn.header(), txn.txn()).tree();
            recent.add(txn);
        }
        long current = Math.max(currentEpoch, tree.zxid().epoch());
        List<LoggedTxn> last = recent.subList(Math.max(0, recent.size() - setting.recentTxns()), recent.size());
        return new Recovered(tree, List.copyOf(last), Math.max(acceptedEpoch, current), current, true);
    }

    /// The logged txns after `zxid`, without checking for gaps.
    List<LoggedTxn> logAfter(Zxid zxid) {
        return log.stream().filter(txn -> txn.zxid().isAfter(zxid)).toList();
    }

    boolean logHas(Zxid zxid) {
        return log.stream().anyMatch(txn -> txn.zxid().equals(zxid));
    }

    @Override
    public void setFailing(boolean fails) {
        failing = fails;
    }

    /// Whether the process has ignored a write failure since the last call.
    boolean takeFailure() {
        boolean failed = hasFailed;
        hasFailed = false;
        return failed;
    }

    /// The bugs that were triggered since the last call.
    List<ZooKeeperBug> takeTriggeredBugs() {
        List<ZooKeeperBug> all = List.copyOf(triggeredBugs);
        triggeredBugs.clear();
        return all;
    }

    @Override
    public void setInitialState(Tree past) {
        wipe();
        snapshots.put(past.zxid(), past);
    }

    @Override
    public void wipe() {
        log.clear();
        snapshots.clear();
        acceptedEpoch = 0;
        currentEpoch = 0;
    }

    @Override
    public boolean execute(List<? extends Effect.StorageCommand> orders, Consumer<Event> done) {
        if (failing) {
            return survivesFailure();
        }
        boolean unflushed = false;
        for (Effect.StorageCommand order : orders) {
            if (order instanceof Effect.Append(LoggedTxn txn)) {
                if (snapshots.isEmpty()) {
                    snapshots.put(Zxid.ZERO, Tree.initial());
                }
                log.add(txn);
                unflushed = true;
            } else {
                if (unflushed) {
                    done.accept(new Event.LogFlushed(log.getLast().zxid()));
                    unflushed = false;
                }
                execute(order, done);
            }
        }
        if (unflushed) {
            done.accept(new Event.LogFlushed(log.getLast().zxid()));
        }
        return true;
    }

    private boolean survivesFailure() {
        hasFailed = bugs.contains(ZooKeeperBug.IGNORES_DISK_FAILURE);
        if (hasFailed) {
            triggeredBugs.add(ZooKeeperBug.IGNORES_DISK_FAILURE);
        }
        return hasFailed;
    }

    private void execute(Effect.StorageCommand order, Consumer<Event> done) {
        switch (order) {
            case Effect.SaveEpochs(long accepted, long current) -> {
                acceptedEpoch = accepted;
                currentEpoch = current;
                done.accept(new Event.EpochsSaved(accepted, current));
            }
            case Effect.TruncateLog(Zxid zxid, var _) -> truncate(zxid, done);
            case Effect.InstallSnapshot(Tree tree) -> {
                if (!bugs.contains(ZooKeeperBug.KEEPS_LOG_AFTER_SNAP)) {
                    log.clear();
                    snapshots.clear();
                } else if (!log.isEmpty()) {
                    triggeredBugs.add(ZooKeeperBug.KEEPS_LOG_AFTER_SNAP);
                }
                pendingSnapshots.clear();
                snapshots.put(tree.zxid(), tree);
                done.accept(new Event.SnapshotInstalled(tree.zxid()));
            }
            case Effect.TakeSnapshot(Tree tree) -> pendingSnapshots.add(tree);
            case Effect.ReplaceState _,
                    Effect.Append _,
                    Effect.SaveConfigurations _,
                    Effect.SavePeerTxnLimits _,
                    Effect.SaveRoster _,
                    Effect.ResetEpochs _,
                    Effect.KeepLostWrites _,
                    Effect.SaveRejoin _ -> {
                // Handled elsewhere, or never used by the model.
            }
        }
    }

    private void truncate(Zxid end, Consumer<Event> done) {
        Zxid oldest = snapshots.isEmpty() ? Zxid.UNKNOWN : snapshots.firstKey();
        if (oldest.isAfter(end) || !(logHas(end) || snapshots.containsKey(end))) {
            done.accept(new Event.TruncationRefused(end));
            return;
        }
        log.removeIf(txn -> txn.zxid().isAfter(end));
        if (!bugs.contains(ZooKeeperBug.KEEPS_TRUNCATED_SNAPSHOTS)) {
            snapshots.tailMap(end, false).clear();
            pendingSnapshots.clear();
        }
        Recovered loaded = recovered();
        Tree tree = loaded.tree();
        if (!tree.zxid().equals(end)) {
            triggeredBugs.add(ZooKeeperBug.KEEPS_TRUNCATED_SNAPSHOTS);
        }
        done.accept(new Event.LogTruncated(tree.zxid().equals(end) ? tree : withZxid(end, tree), loaded.recent()));
    }

    /// A copy of the tree with another zxid.
    private static Tree withZxid(Zxid zxid, Tree tree) {
        TreeBuilder builder = new TreeBuilder();
        tree.sessions().forEach(session -> builder.session(session.getKey(), session.getValue()));
        tree.znodes().forEachRemaining(builder::znode);
        return builder.build(zxid);
    }

    @Override
    public boolean writeSnapshot(Tree tree) {
        if (failing) {
            return survivesFailure();
        }
        if (!pendingSnapshots.remove(tree)) {
            // The history was truncated or replaced meanwhile.
            return true;
        }
        snapshots.put(tree.zxid(), tree);
        while (snapshots.size() > SNAPSHOTS) {
            snapshots.pollFirstEntry();
        }
        return true;
    }
}
