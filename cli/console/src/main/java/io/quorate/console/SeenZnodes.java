package io.quorate.console;

import io.quorate.client.Client;
import io.quorate.model.Zxid;
import io.quorate.tree.Tree;
import io.quorate.tree.Znode;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Keeps a change away from znodes that were created after the visitor has looked. A version cannot do that: a znode
/// that is created again begins with version 0.
///
/// @param tree this server's, which also has the znodes that the visitor may not read
/// @param seen the zxid up to which the visitor knows the znodes; null for a caller that does not tell
record SeenZnodes(
        Client client, Supplier<Tree> tree, @Nullable Zxid seen) {
    /// @throws HttpErrorException if the znode is newer
    void require(String path) throws InterruptedException, HttpErrorException {
        if (firstNew(List.of(path)) != null) {
            throw new HttpErrorException(
                            409, "RECREATED", "Not done: " + path + " was deleted and created again meanwhile.")
                    .with("path", path);
        }
    }

    /// Null if all are known.
    @Nullable
    String firstNew(List<String> paths) throws InterruptedException {
        if (seen == null) {
            return null;
        }
        Client.await(client.sync("/"));
        Tree now = tree.get();
        for (String path : paths) {
            Znode znode = now.find(path);
            if (znode != null && new Zxid(znode.stat().czxid()).isAfter(seen)) {
                return path;
            }
        }
        return null;
    }
}
