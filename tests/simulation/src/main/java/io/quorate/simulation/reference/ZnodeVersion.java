package io.quorate.simulation.reference;

import io.quorate.model.Acl;
import io.quorate.model.Stat;
import io.quorate.model.StoredStat;
import io.quorate.model.ZnodePath;
import io.quorate.protocol.txn.Txn;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One immutable version of a znode. Callers must not modify `data`.
///
/// @param children the sorted names of the children
/// @param digest the znode's contribution to the tree digest
public record ZnodeVersion(
        String path, byte @Nullable [] data, List<Acl> acl, StoredStat stat, List<String> children, long digest) {
    ZnodeVersion(String path, byte @Nullable [] data, List<Acl> acl, StoredStat stat, List<String> children) {
        this(path, data, acl, stat, children, Digests.of(path, data, stat));
    }

    /// Whether it has data from a `setData`, or an ACL from a `setAcl`.
    public boolean wasChanged() {
        return stat.aversion() != 0 || (stat.version() != 0 && data != null && data.length > 0);
    }

    public boolean isContainer() {
        return stat.ephemeralOwner() == Txn.CONTAINER_OWNER;
    }

    public boolean hasTtl() {
        return stat.ephemeralOwner() >>> 40 == 0xFF_0000;
    }

    public boolean isEphemeral() {
        return stat.ephemeralOwner() != 0 && !isContainer() && !hasTtl();
    }

    /// The stat as clients see it.
    public Stat clientStat() {
        return new Stat(
                stat.czxid(),
                stat.mzxid(),
                stat.ctime(),
                stat.mtime(),
                stat.version(),
                2 * stat.cversion() - children.size(),
                stat.aversion(),
                isEphemeral() ? stat.ephemeralOwner() : 0,
                data == null ? 0 : data.length,
                children.size(),
                stat.pzxid());
    }

    /// A copy with other data and an unchanged stat.
    ZnodeVersion withDataOnly(byte @Nullable [] newData) {
        return new ZnodeVersion(path, newData, acl, stat, children);
    }

    ZnodeVersion withData(byte @Nullable [] newData, int version, long zxid, long timeMillis) {
        StoredStat s = stat;
        return new ZnodeVersion(
                path,
                newData,
                acl,
                new StoredStat(
                        s.czxid(),
                        zxid,
                        s.ctime(),
                        timeMillis,
                        version,
                        s.cversion(),
                        s.aversion(),
                        s.ephemeralOwner(),
                        s.pzxid()),
                children);
    }

    ZnodeVersion withAcl(List<Acl> newAcl, int aversion) {
        StoredStat s = stat;
        return new ZnodeVersion(
                path,
                data,
                newAcl,
                new StoredStat(
                        s.czxid(),
                        s.mzxid(),
                        s.ctime(),
                        s.mtime(),
                        s.version(),
                        s.cversion(),
                        aversion,
                        s.ephemeralOwner(),
                        s.pzxid()),
                children);
    }

    ZnodeVersion withChild(String name, int cversion, long zxid) {
        return new ZnodeVersion(path, data, acl, withChildStat(cversion, zxid), SortedNames.with(children, name));
    }

    ZnodeVersion withoutChild(String name, long zxid) {
        return new ZnodeVersion(
                path, data, acl, withChildStat(stat.cversion(), zxid), SortedNames.without(children, name));
    }

    private StoredStat withChildStat(int cversion, long pzxid) {
        StoredStat s = stat;
        return new StoredStat(
                s.czxid(),
                s.mzxid(),
                s.ctime(),
                s.mtime(),
                s.version(),
                cversion,
                s.aversion(),
                s.ephemeralOwner(),
                pzxid);
    }

    @Override
    public String toString() {
        return ZnodePath.ROOT.equals(path) ? "root " + clientStat() : path + " " + clientStat();
    }
}
