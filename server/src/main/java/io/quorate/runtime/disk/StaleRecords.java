package io.quorate.runtime.disk;

import io.quorate.model.Zxid;
import io.quorate.protocol.peer.Fork;
import io.quorate.replica.Roster;
import io.quorate.replica.voting.Lineage;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.RejoinMarker;
import io.quorate.tree.NewestChange;
import io.quorate.tree.Tree;

/// Removes the records of a server that has only been tried out, if ZooKeeper has then used its directory, or other
/// files were copied over its own. The records would make that data look like another history.
final class StaleRecords {
    private StaleRecords() {}

    static void removeFrom(DataDirectory directory, Tree tree) {
        ForkFile forkFile = new ForkFile(directory.forkFile());
        Fork fork = forkFile.read();
        if (!fork.open()
                || fork.kind() != Fork.Kind.ALONE
                || !fork.hasBase()
                || fork.baseEpoch() > 0
                || fork.written()) {
            return;
        }
        RosterFile rosterFile = new RosterFile(directory.rosterFile());
        Roster roster = rosterFile.read();
        long epoch = directory.epochs().current();
        long oldestMillis = Lineage.originOf(0, tree).oldestMillis();
        // Earlier releases record their epochs, and ZooKeeper does not.
        boolean isUsedByZooKeeper = epoch > fork.lastEpoch()
                && oldestMillis != Long.MAX_VALUE
                && directory.progress().read().epochs().stream().allMatch(start -> start.epoch() <= fork.lastEpoch());
        boolean isRosterStale =
                roster.enrolledVoters().isEmpty() && (oldestMillis < roster.historyId() || isUsedByZooKeeper);
        // An epoch that this server has begun alone must stay a fork, unless the copy has reached it too.
        boolean isReached =
                epoch > fork.lastEpoch() || NewestChange.ofDataIn(tree).epoch() >= epoch;
        boolean hasJoinedNoLeader =
                directory.epochs().accepted() <= fork.lastEpoch() && directory.rejoinMarker() == RejoinMarker.NONE;
        if (isRosterStale && (isReached || hasJoinedNoLeader)) {
            directory.progress().delete();
            rosterFile.write(Roster.EMPTY);
        }
        if (isRosterStale && isReached) {
            forkFile.write(Fork.NONE);
        } else if (oldestMillis != Long.MAX_VALUE && hasJoinedNoLeader) {
            // All copies of these files get the same name.
            forkFile.write(fork.renamed(oldestMillis).withBase(0, Zxid.ZERO));
        }
    }
}
