package io.quorate.replica.broadcast;

import io.quorate.model.Zxid;
import io.quorate.model.users.ProtectedSubtree;
import io.quorate.operation.DeleteContainer;
import io.quorate.replica.context.ServerContext;
import io.quorate.tree.Tree;
import io.quorate.tree.Znode;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;

/// One pass over the containers and then the TTL znodes, in steps. Between steps it keeps only a path, and no tree.
final class ContainerScan {
    static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(4);
    static final int VISITS_PER_STEP = 512;

    private final ServerContext context;
    private boolean inTtls;
    private String last = "";

    ContainerScan(ServerContext context) {
        this.context = context;
    }

    /// Visits the next znodes, and returns whether the pass is complete.
    ///
    /// @param onDue gets each znode that is due, and returns whether the step goes on
    boolean step(int maxVisits, BiPredicate<String, Znode> onDue) {
        Tree tree = context.history().newestTree();
        var paths = (inTtls ? tree.ttls() : tree.containers()).iteratorFrom(last + '\0');
        int visits = 0;
        while (paths.hasNext()) {
            last = paths.next().getKey();
            // After a deletion, a lookup in the tree before it would apply txns again.
            Znode znode = context.history().newestTree().find(last);
            if ((znode != null && isDue(last, znode) && !onDue.test(last, znode)) || ++visits == maxVisits) {
                return false;
            }
        }
        if (inTtls) {
            return true;
        }
        inTtls = true;
        last = "";
        return step(maxVisits - visits, onDue);
    }

    /// By the leader's wall clock. A user could create neither the root of its subtree again, nor a znode above its
    /// grant.
    boolean isDue(String path, Znode znode) {
        ProtectedSubtree team = context.history().newestTree().policy().subtreeOf(path);
        if (team != null && (team.root().equals(path) || team.hasGrantBelow(path))) {
            return false;
        }
        long ageMillis = context.clock().wallMillis() - znode.storedStat().mtime();
        return ageMillis
                > DeleteContainer.maxAgeMillis(
                        znode, context.settings().cleaner().maxNeverUsedMillis());
    }

    /// The last txn that changed the data or the children. A zxid from the future is from imported data, and so is old.
    static Zxid lastChange(Znode znode, Zxid newest) {
        Zxid zxid =
                new Zxid(Math.max(znode.storedStat().mzxid(), znode.storedStat().pzxid()));
        return zxid.isAfter(newest) ? Zxid.ZERO : zxid;
    }
}
