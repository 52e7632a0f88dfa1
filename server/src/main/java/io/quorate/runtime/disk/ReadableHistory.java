package io.quorate.runtime.disk;

import io.quorate.model.Zxid;
import io.quorate.protocol.MalformedException;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.storage.Disk;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.RecentEntries;
import io.quorate.storage.directory.RecoveredState;
import io.quorate.storage.directory.StorageSettings;
import io.quorate.storage.inspection.OverlayDisk;
import io.quorate.storage.log.LogFile;
import io.quorate.storage.log.LogReader;
import io.quorate.storage.log.LogReader.Entry;
import io.quorate.storage.log.LogRepair;
import io.quorate.storage.log.LogReplayer;
import io.quorate.storage.snapshot.SnapshotFile;
import io.quorate.tree.Tree;
import io.quorate.tree.TtlForms;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The newest readable snapshot of a server, and its log up to the end or the first damage. Txns after damage are
/// never applied: they may depend on the missing ones.
///
/// @param lastChange the time of the last txn; null if only a snapshot has that txn
/// @param damage why a server would not start on these files, then each file with data that is cut off, as clauses;
///     empty if the files are intact
public record ReadableHistory(Tree tree, @Nullable Instant lastChange, List<String> damage) {
    public ReadableHistory {
        damage = List.copyOf(damage);
    }

    /// Changes no file.
    ///
    /// @throws StorageFailure for another reason than damage
    public static ReadableHistory read(Disk real, Path dataDir, Path logDir, StorageSettings settings, TtlForms forms)
            throws IOException {
        try (DataDirectory trial = DataDirectory.open(new OverlayDisk(real), dataDir, logDir, settings)) {
            RecoveredState<Tree> loaded = trial.loadToleratingDamage(new TreeRecovery(forms));
            String problem = trial.damage();
            if (problem != null) {
                return readDamaged(new OverlayDisk(real), trial, forms, problem);
            }
            List<LoggedTxn> recent = loaded.recent();
            return new ReadableHistory(loaded.state(), timeOf(recent.isEmpty() ? null : recent.getLast()), List.of());
        }
    }

    /// What can be read in a directory that has failed to load. Changes no file.
    static Zxid lastZxidOf(DataDirectory damaged) {
        try {
            return readDamaged(new OverlayDisk(damaged.disk()), damaged, TtlForms.MARKED, "")
                    .tree()
                    .zxid();
        } catch (StorageFailure | IOException unreadable) {
            return Zxid.ZERO;
        }
    }

    private static @Nullable Instant timeOf(@Nullable LoggedTxn txn) {
        return txn == null ? null : Instant.ofEpochMilli(txn.header().timeMillis());
    }

    private static ReadableHistory readDamaged(Disk disk, DataDirectory trial, TtlForms forms, String problem)
            throws IOException {
        Path snapshots = trial.snapshotDirectory();
        Path logs = trial.logDirectory();
        StorageSettings settings = trial.settings();
        try {
            new LogRepair(disk, logs, settings).repair(Zxid.ZERO);
        } catch (StorageFailure ignored) {
            // The replay stops at the same damage, and reports it.
        }
        Map<SnapshotFile, String> unreadable = new LinkedHashMap<>();
        Tree base = newestSnapshot(disk, snapshots, settings, forms, unreadable);
        List<LogFile> files = LogFile.in(disk, logs);
        Replay replay = new Replay(base == null ? Tree.initial() : base, settings.recentTxns());
        Set<String> cutOff = new LinkedHashSet<>(List.of(problem));
        try {
            new LogReplayer(disk, files, settings.maxRecordBytes(), replay.tree.zxid(), replay).replay();
        } catch (StorageFailure | IOException failure) {
            cutOff.add(String.valueOf(failure.getMessage()));
            cutOff.addAll(laterTxns(disk, logs, settings, replay.tree.zxid()));
        }
        unreadable.forEach((snapshot, why) -> {
            if (snapshot.zxid().isAfter(replay.tree.zxid())) {
                cutOff.add("the snapshot " + snapshot + ", which has the state at " + snapshot.zxid()
                        + ", cannot be read: " + why);
            }
        });
        if (base == null && !replay.matchesLastDigest() && !(settings.trustEmptySnapshot() && unreadable.isEmpty())) {
            String nothing =
                    "there is no readable snapshot in " + snapshots + ", and no log from the first txn on in " + logs;
            return new ReadableHistory(Tree.initial(), null, List.of(nothing));
        }
        return new ReadableHistory(replay.tree, timeOf(replay.last), List.copyOf(cutOff));
    }

    /// @param unreadable receives the newer snapshots, each with its problem
    private static @Nullable Tree newestSnapshot(
            Disk disk, Path directory, StorageSettings settings, TtlForms forms, Map<SnapshotFile, String> unreadable)
            throws IOException {
        TreeRecovery loader = new TreeRecovery(forms);
        for (SnapshotFile snapshot : SnapshotFile.in(disk, directory)) {
            try {
                snapshot.read(disk, settings.maxRecordBytes(), loader.begin());
                return loader.build(snapshot.zxid());
            } catch (MalformedException | IOException failure) {
                unreadable.put(snapshot, String.valueOf(failure.getMessage()));
            }
        }
        return null;
    }

    private static List<String> laterTxns(Disk disk, Path directory, StorageSettings settings, Zxid last)
            throws IOException {
        List<String> clauses = new ArrayList<>();
        for (LogFile log : LogFile.in(disk, directory)) {
            try (LogReader reader = LogReader.open(disk, log, settings.maxRecordBytes())) {
                Zxid end = reader.lastIntactZxid();
                if (end.isAfter(last)) {
                    clauses.add(log.path() + " has later txns, at least up to " + end);
                }
            }
        }
        return clauses;
    }

    private static final class Replay implements LogReplayer.Visitor {
        /// Recognizes the txns that ZooKeeper has logged twice.
        private final RecentEntries recent;

        private Tree tree;
        private @Nullable LoggedTxn last;

        Replay(Tree base, int maxRecent) {
            tree = base;
            recent = new RecentEntries(maxRecent);
        }

        @Override
        public void covered(Entry entry) {
            if (entry.zxid().equals(tree.zxid())) {
                try {
                    last = TxnCodec.decode(entry.bytes());
                } catch (MalformedException ignored) {
                    // The snapshot includes it, so only its time is unknown.
                }
            }
        }

        @Override
        public void txn(Entry entry) {
            LoggedTxn txn = TxnCodec.decode(entry.bytes());
            tree = tree.apply(txn.header(), txn.txn()).tree();
            last = txn;
            recent.add(entry);
        }

        @Override
        public boolean isDuplicate(Entry entry) {
            return recent.contains(entry);
        }

        /// Without a snapshot, only the leader's digest shows that the log began with an empty tree.
        boolean matchesLastDigest() {
            return last != null && tree.digest().equals(last.digest());
        }
    }
}
