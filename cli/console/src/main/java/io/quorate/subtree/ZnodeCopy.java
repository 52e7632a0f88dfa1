package io.quorate.subtree;

import io.quorate.model.Acl;
import io.quorate.model.Stat;
import java.util.List;

/// A znode as it was read from a server.
public record ZnodeCopy(String path, byte[] data, List<Acl> acl, Stat stat) {
    public boolean isEphemeral() {
        return stat.ephemeralOwner() != 0;
    }

    /// False for ephemerals and system znodes.
    public boolean isPortable() {
        return !isEphemeral() && !ZnodePaths.isSystem(path);
    }

    /// Its content at another path.
    public ExportedZnode at(String to) {
        int counter = ExportedZnode.counter(stat);
        return new ExportedZnode(to, data, acl, counter == stat.numChildren() ? -1 : counter);
    }

    /// What a client needs on a copy of this znode to create its children.
    public int permissionsToFill() {
        return stat.numChildren() > 0 ? Acl.CREATE : 0;
    }
}
