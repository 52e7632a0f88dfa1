package io.quorate.runtime.disk;

import io.quorate.model.Invariant;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.Recovered;
import io.quorate.replica.Rejoin;
import io.quorate.replica.Roster;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.EpochFiles;
import io.quorate.storage.directory.MissingZxidException;
import io.quorate.storage.directory.RecoveredState;
import io.quorate.storage.directory.RejoinMarker;
import io.quorate.storage.directory.SetAside;
import io.quorate.storage.directory.TreeLoader;
import io.quorate.tree.Tree;
import io.quorate.tree.TtlForms;
import io.quorate.zab.quorum.Configurations;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Executes the replica's storage commands on the calling thread, and reports what has become durable.
///
/// Group commit: consecutive txns of a batch are appended and then flushed once. Any other command first
/// flushes the txns before it.
///
/// @param membership null if reconfiguration is disabled
/// @param flushLog flushes the directory's log; may also measure the time
/// @param snapshots receives the trees to write with {@link DataDirectory#writeSnapshot}; may write them later
/// @param done receives the completion events, in order
public record StorageWork(
        DataDirectory directory,
        @Nullable MembershipFiles membership,
        TtlForms forms,
        Supplier<Zxid> flushLog,
        Consumer<Tree> snapshots,
        Consumer<Event> done) {
    private static final Logger LOG = LoggerFactory.getLogger("io.quorate.Storage");

    public StorageWork(
            DataDirectory directory,
            @Nullable MembershipFiles membership,
            Consumer<Tree> snapshots,
            Consumer<Event> done) {
        this(directory, membership, TtlForms.MARKED, directory.log()::flush, snapshots, done);
    }

    /// Recovers the state from disk. Must be called before any command is executed.
    ///
    /// @throws io.quorate.storage.StorageFailure if the files do not hold a valid state
    public static Recovered recover(DataDirectory directory) {
        return recover(directory, false);
    }

    /// @param mayHeal whether the other servers are a quorum, from which this one may get its history. If so, damage
    ///     is reported as {@link Rejoin#DAMAGED} instead of thrown
    public static Recovered recover(DataDirectory directory, boolean mayHeal) {
        return recover(directory, new TreeRecovery(TtlForms.MARKED), mayHeal);
    }

    static Recovered recover(DataDirectory directory, TreeLoader<Tree> loader, boolean mayHeal) {
        RecoveredState<Tree> loaded = mayHeal ? directory.loadToleratingDamage(loader) : directory.load(loader);
        if (directory.damage() != null && !SetAside.findsData(directory)) {
            // Only the logs and snapshots were deleted. No file is left that could hold a write.
            directory.setAside();
        }
        Roster roster = ForkFile.migrate(directory);
        return new Recovered(
                loaded.state(),
                loaded.recent(),
                directory.epochs().accepted(),
                directory.epochs().current(),
                rejoinOf(directory, loaded),
                directory.wasDeclaredNew(),
                loaded.replayedTxns(),
                directory.peerTxnLimits().read(),
                roster,
                directory.progress().read(),
                directory.settings().forceSync(),
                directory.settings().autocreateDatabase(),
                directory.damage() == null ? Zxid.ZERO : ReadableHistory.lastZxidOf(directory));
    }

    private static Rejoin rejoinOf(DataDirectory directory, RecoveredState<Tree> loaded) {
        if (directory.damage() != null) {
            return Rejoin.DAMAGED;
        }
        return switch (directory.rejoinMarker()) {
            case NONE -> loaded.mayVote() ? Rejoin.NONE : Rejoin.EMPTY;
            case EMPTY -> Rejoin.EMPTY;
            case SUPERSEDED -> Rejoin.SUPERSEDED;
            case OUTDATED -> Rejoin.OUTDATED;
        };
    }

    /// Executes the commands in order, and reports each result as soon as it is durable.
    ///
    /// @throws io.quorate.storage.StorageFailure if the disk fails; no further command may be executed then
    public void execute(List<? extends Effect.StorageCommand> commands) {
        boolean unflushed = false;
        for (Effect.StorageCommand command : commands) {
            if (command instanceof Effect.Append(LoggedTxn txn)) {
                unflushed = true;
                boolean isFull = directory.log().add(txn);
                if (directory.epochs().needsAdoption(txn.zxid().epoch())) {
                    directory.epochs().adoptAround(txn.zxid().epoch(), this::flush);
                    unflushed = false;
                } else if (isFull) {
                    // Report each flush: the replica considers the disk stalled if it reports no progress.
                    flush();
                    unflushed = false;
                }
            } else {
                if (unflushed) {
                    flush();
                    unflushed = false;
                }
                execute(command);
            }
        }
        if (unflushed) {
            flush();
        }
    }

    private void flush() {
        done.accept(new Event.LogFlushed(flushLog.get()));
    }

    private void execute(Effect.StorageCommand command) {
        switch (command) {
            case Effect.Append(LoggedTxn txn) -> directory.log().append(txn);
            case Effect.SaveEpochs(long accepted, long current) -> {
                // The replica does not know of an epoch that an append or an installation has adopted.
                EpochFiles epochs = directory.epochs();
                epochs.save(accepted, Math.max(current, epochs.current()));
                done.accept(new Event.EpochsSaved(accepted, current));
            }
            case Effect.SaveConfigurations(Configurations configurations) ->
                Invariant.requireNonNull(membership, "no membership files to save %s", configurations)
                        .save(configurations);
            case Effect.SavePeerTxnLimits(var bytes) ->
                directory.peerTxnLimits().write(bytes);
            case Effect.SaveRoster(Roster roster) -> new RosterFile(directory.rosterFile()).update(roster);
            case Effect.ResetEpochs(long accepted) -> {
                // A mark of the forgotten epochs would seem to be of the leader's epoch with the same number.
                directory.progress().delete();
                directory.epochs().reset(accepted);
                done.accept(new Event.EpochsSaved(accepted, 0));
            }
            case Effect.SaveRejoin(Rejoin rejoin) -> save(rejoin);
            case Effect.KeepLostWrites(Zxid committed, Zxid snapshot) -> keep(committed, snapshot);
            case Effect.TruncateLog(Zxid zxid, var result) -> truncate(zxid, result);
            case Effect.InstallSnapshot(Tree tree) -> {
                directory.installSnapshot(tree);
                done.accept(new Event.SnapshotInstalled(tree.zxid()));
            }
            case Effect.ReplaceState(Tree tree) -> {
                directory.replaceState(tree);
                done.accept(new Event.SnapshotInstalled(tree.zxid()));
            }
            case Effect.TakeSnapshot(Tree tree) -> {
                // Roll the log, so that the old files can be purged later.
                directory.log().roll();
                snapshots.accept(tree);
            }
        }
    }

    private void keep(Zxid committed, Zxid snapshot) {
        if (snapshot.equals(Zxid.UNKNOWN)) {
            directory.lostWrites().keepDamaged(committed, directory);
        } else {
            directory.lostWrites().keep(committed, snapshot);
        }
    }

    private void save(Rejoin rejoin) {
        switch (rejoin) {
            case NONE -> directory.saveRejoin(RejoinMarker.NONE);
            case EMPTY -> directory.saveRejoin(RejoinMarker.EMPTY);
            case SUPERSEDED -> directory.saveRejoin(RejoinMarker.SUPERSEDED);
            case OUTDATED -> directory.saveRejoin(RejoinMarker.OUTDATED);
            case DAMAGED -> directory.setAside();
        }
    }

    private void truncate(Zxid zxid, Event.@Nullable LogTruncated known) {
        try {
            directory.truncate(zxid, known == null);
        } catch (MissingZxidException e) {
            LOG.warn("{}", e.getMessage());
            done.accept(new Event.TruncationRefused(zxid));
            return;
        }
        Event.LogTruncated result = known == null ? reload() : known;
        LOG.info("Truncated the log to {}{}", zxid, known == null ? ", and loaded the tree again" : "");
        done.accept(result);
    }

    private Event.LogTruncated reload() {
        RecoveredState<Tree> loaded = directory.load(new TreeRecovery(forms));
        return new Event.LogTruncated(loaded.state(), loaded.recent());
    }
}
