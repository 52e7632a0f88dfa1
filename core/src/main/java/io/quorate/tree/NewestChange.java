package io.quorate.tree;

import io.quorate.model.StoredStat;
import io.quorate.model.Zxid;
import io.quorate.protocol.snapshot.ZnodeImage;
import java.util.Iterator;
import java.util.function.ToLongFunction;

/// The highest zxid in the stats of a tree. In a fuzzy snapshot it may be after the tree's own zxid.
public final class NewestChange {
    private NewestChange() {}

    /// Visits every znode.
    public static Zxid in(Tree tree) {
        return new Zxid(newest(tree, stat -> Math.max(stat.mzxid(), stat.pzxid())));
    }

    /// When a znode was last created or set, since 1970. Visits every znode.
    public static long millisIn(Tree tree) {
        return newest(tree, StoredStat::mtime);
    }

    private static long newest(Tree tree, ToLongFunction<StoredStat> field) {
        long newest = 0;
        for (Iterator<ZnodeImage> znodes = tree.znodes(); znodes.hasNext(); ) {
            ZnodeImage znode = znodes.next();
            // Its mzxid is the version of the configuration, which need not be a txn.
            if (!znode.path().equals("/zookeeper/config")) {
                newest = Math.max(newest, field.applyAsLong(znode.stat()));
            }
        }
        return newest;
    }
}
