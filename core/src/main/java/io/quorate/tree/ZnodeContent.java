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

    ZnodeContent withAversion(int aversion) {
        return new ZnodeContent(data, acl, stat.with(stat.cversion(), aversion, stat.pzxid()));
    }

    /// Returns a copy with the stat fields that change when a child is created or deleted.
    ZnodeContent withChildHistory(ChildHistory history) {
        return new ZnodeContent(data, acl, stat.with(history.cversion(), stat.aversion(), history.pzxid()));
    }
}
