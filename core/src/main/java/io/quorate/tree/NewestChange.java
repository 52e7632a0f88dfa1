package io.quorate.tree;

import io.quorate.model.Zxid;
import io.quorate.protocol.snapshot.ZnodeImage;
import java.util.Iterator;

/// The highest zxid in the stats of a tree. In a fuzzy snapshot it may be after the tree's own zxid.
public final class NewestChange {
    private NewestChange() {}

    /// Visits every znode.
    public static Zxid in(Tree tree) {
        long newest = 0;
        for (Iterator<ZnodeImage> znodes = tree.znodes(); znodes.hasNext(); ) {
            ZnodeImage znode = znodes.next();
            // Its mzxid is the version of the configuration, which need not be a txn.
            if (!znode.path().equals("/zookeeper/config")) {
                newest = Math.max(
                        newest, Math.max(znode.stat().mzxid(), znode.stat().pzxid()));
            }
        }
        return new Zxid(newest);
    }
}
