package io.quorate.subtree;

import io.quorate.model.Acl;
import io.quorate.model.Stat;
import java.util.List;

/// A znode as it was read from a server.
public record ZnodeCopy(ExportedZnode content, Stat stat) {
    public String path() {
        return content.path();
    }

    /// Empty for a null value, which only `content` keeps.
    public byte[] data() {
        byte[] data = content.data();
        return data == null ? new byte[0] : data;
    }

    public List<Acl> acl() {
        return content.acl();
    }

    public boolean isEphemeral() {
        return stat.ephemeralOwner() != 0;
    }

    /// False for ephemerals and system znodes.
    public boolean isPortable() {
        return !isEphemeral() && !ZnodePaths.isSystem(path());
    }

    /// Its content at another path.
    public ExportedZnode at(String to) {
        return content.at(to);
    }
}
