package io.quorate.runtime.disk;

import io.quorate.protocol.peer.Fork;
import io.quorate.replica.Roster;
import io.quorate.replica.voting.Lineage;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.tree.NewestChange;
import io.quorate.tree.Tree;

/// Removes the records of a server that has only been tried out, if an ensemble's files were then copied over its
/// own. ZooKeeper's files replace none of these records, which would make the copy look like another history.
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
        // An epoch that this server has begun alone must stay a fork, unless the copy has reached it too.
        if (roster.enrolledVoters().isEmpty()
                && Lineage.originOf(0, tree).oldestMillis() < roster.historyId()
                && (epoch > fork.lastEpoch() || NewestChange.ofDataIn(tree).epoch() >= epoch)) {
            directory.progress().delete();
            rosterFile.write(Roster.EMPTY);
            forkFile.write(Fork.NONE);
        }
    }
}
