package io.quorate.subtree;

import io.quorate.model.Acl;
import io.quorate.model.Stat;
import io.quorate.protocol.client.Request;
import java.util.ArrayList;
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

    /// The operations that create a subtree again at `to`.
    ///
    /// @param subtree the znode `from` and all below it, parents before their children
    public static List<Request> copyRequests(List<ZnodeCopy> subtree, String from, String to) {
        return subtree.stream()
                .<Request>map(znode ->
                        znode.at(ZnodePaths.moved(znode.path, from, to)).createRequest())
                .toList();
    }

    /// The same, followed by the deletion of the originals, which fails if one has changed meanwhile.
    public static List<Request> moveRequests(List<ZnodeCopy> subtree, String from, String to) {
        List<Request> requests = new ArrayList<>(copyRequests(subtree, from, to));
        subtree.reversed().forEach(znode -> requests.add(new Request.Delete(znode.path, znode.stat.version())));
        return requests;
    }
}
