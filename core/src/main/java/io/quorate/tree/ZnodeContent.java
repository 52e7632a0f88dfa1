package io.quorate.tree;

import io.quorate.model.Acl;
import io.quorate.model.StoredStat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The data, ACL and stat of a znode: a temporary value used for updates.
record ZnodeContent(byte @Nullable [] data, @Nullable List<Acl> acl, StoredStat stat) {
    ZnodeContent withData(byte @Nullable [] other) {
        return new ZnodeContent(other, acl, stat);
    }

    ZnodeContent withAcl(List<Acl> other) {
        return new ZnodeContent(data, other, stat);
    }

    ZnodeContent withStat(StoredStat other) {
        return new ZnodeContent(data, acl, other);
    }

    ZnodeContent withAversion(int aversion) {
        return withStat(new StoredStat(
                stat.czxid(),
                stat.mzxid(),
                stat.ctime(),
                stat.mtime(),
                stat.version(),
                stat.cversion(),
                aversion,
                stat.ephemeralOwner(),
                stat.pzxid()));
    }

    /// Returns a copy with the stat fields that change when a child is created or deleted.
    ZnodeContent withChildHistory(ChildHistory history) {
        return withStat(new StoredStat(
                stat.czxid(),
                stat.mzxid(),
                stat.ctime(),
                stat.mtime(),
                stat.version(),
                history.cversion(),
                stat.aversion(),
                stat.ephemeralOwner(),
                history.pzxid()));
    }
}
