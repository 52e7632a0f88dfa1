package io.quorate.test.server;

import io.quorate.model.Invariant;
import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.Progress;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.Recovered;
import io.quorate.replica.Rejoin;
import io.quorate.replica.Roster;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.tree.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Keeps the snapshot, the txn log and the epochs in memory.
final class MemoryDisk implements ServerDisk {
    private Tree snapshot = Tree.initial();
    private final List<LoggedTxn> log = new ArrayList<>();
    private long acceptedEpoch;
    private long currentEpoch;
    private Map<ServerId, Integer> peerTxnLimits = Map.of();
    private Rejoin rejoin = Rejoin.NONE;
    private Roster roster = Roster.EMPTY;

    @Override
    public Recovered open(ServerConfig config) {
        return new Recovered(
                tree(),
                List.copyOf(log),
                acceptedEpoch,
                currentEpoch,
                rejoin,
                false,
                0,
                peerTxnLimits,
                roster,
                Progress.NONE,
                true,
                true,
                Zxid.ZERO);
    }

    @Override
    public void execute(List<Effect.StorageCommand> commands, Consumer<Event> done) {
        for (Effect.StorageCommand order : commands) {
            execute(order, done);
        }
    }

    @Override
    public void close() {
        // There is nothing to release, and the data must survive a restart.
    }

    private void execute(Effect.StorageCommand order, Consumer<Event> done) {
        switch (order) {
            case Effect.Append(LoggedTxn txn) -> {
                log.add(txn);
                done.accept(new Event.LogFlushed(txn.zxid()));
            }
            case Effect.SaveEpochs(long accepted, long current) -> {
                acceptedEpoch = accepted;
                currentEpoch = current;
                done.accept(new Event.EpochsSaved(accepted, current));
            }
            case Effect.SaveConfigurations ignored ->
                throw Invariant.violation("%s is handled by the server, not by its disk", order);
            case Effect.SaveRoster(Roster saved) -> roster = saved;
            case Effect.ResetEpochs(long accepted) -> execute(new Effect.SaveEpochs(accepted, 0), done);
            case Effect.SaveRejoin(Rejoin saved) -> rejoin = saved;
            case Effect.KeepLostWrites ignored -> {
                // No operator could read the files.
            }
            case Effect.SavePeerTxnLimits(var bytes) -> peerTxnLimits = bytes;
            case Effect.TruncateLog(Zxid zxid, var ignored) -> done.accept(truncate(zxid));
            case Effect.InstallSnapshot(Tree tree) -> done.accept(install(tree));
            case Effect.ReplaceState(Tree tree) -> done.accept(install(tree));
            case Effect.TakeSnapshot(Tree tree) -> {
                snapshot = tree;
                log.removeIf(txn -> txn.zxid().isAtMost(tree.zxid()));
                done.accept(new Event.SnapshotTaken(tree.zxid()));
            }
        }
    }

    private Event install(Tree tree) {
        snapshot = tree;
        log.clear();
        return new Event.SnapshotInstalled(tree.zxid());
    }

    private Event truncate(Zxid zxid) {
        boolean found = snapshot.zxid().equals(zxid)
                || log.stream().anyMatch(txn -> txn.zxid().equals(zxid));
        if (!found) {
            return new Event.TruncationRefused(zxid);
        }
        log.removeIf(txn -> txn.zxid().isAfter(zxid));
        return new Event.LogTruncated(tree(), List.copyOf(log));
    }

    private Tree tree() {
        Tree tree = snapshot;
        for (LoggedTxn txn : log) {
            tree = tree.apply(txn.header(), txn.txn()).tree();
        }
        return tree;
    }
}
