package io.quorate.console;

import io.quorate.client.Client;
import io.quorate.subtree.Omissions;
import io.quorate.subtree.SubtreeWalk;
import io.quorate.subtree.ZnodeCopy;
import io.quorate.subtree.ZnodeReader;
import java.util.ArrayList;
import java.util.List;

/// Reads a whole subtree into memory, within a budget. A znode that cannot be read fails the request.
record Subtree(Client client, String top, SubtreeBudget budget) {
    /// Each reply may have a megabyte before the budget counts it.
    private static final int MAX_IN_FLIGHT = 32;

    Subtree(Client client, String top) {
        this(client, top, SubtreeBudget.of(top));
    }

    /// `top` and the paths of all znodes below it, parents before their children.
    ///
    /// @throws HttpErrorException if there are too many of them, or they are too long
    List<String> paths() throws InterruptedException, HttpErrorException {
        checkCount(Client.await(client.getAllChildrenNumber(top)));
        List<String> paths = new ArrayList<>();
        SubtreeWalk walk = new SubtreeWalk(client, top, SubtreeWalk.ALL, Omissions.forbidden());
        for (SubtreeWalk.Found found = walk.next(); found != null; found = walk.next()) {
            checkCount(paths.size());
            budget.addPath(found.path());
            paths.add(found.path());
        }
        return paths;
    }

    /// @throws HttpErrorException if they are too many or too large, or if the server hides a part of an ACL
    List<ZnodeCopy> copies() throws InterruptedException, HttpErrorException {
        checkCount(Client.await(client.getAllChildrenNumber(top)));
        List<ZnodeCopy> copies = new ArrayList<>();
        var reader = new ZnodeReader(client, top, ZnodeReader.Scope.ACLS, MAX_IN_FLIGHT, Omissions.forbidden());
        for (ZnodeCopy znode = reader.next(); znode != null; znode = reader.next()) {
            checkCount(copies.size());
            AclLines.checkNotHidden(znode.path(), znode.acl());
            budget.addPath(znode.path());
            budget.add(znode.data().length);
            copies.add(new ZnodeCopy(znode.path(), znode.data(), budget.addAcl(znode.acl()), znode.stat()));
        }
        return copies;
    }

    private void checkCount(int below) throws HttpErrorException {
        if (below >= SubtreeBudget.MAX_ZNODES) {
            throw new HttpErrorException(
                            413,
                            "TOO_MANY",
                            top + " has " + below + " znodes below it; the console handles up to "
                                    + SubtreeBudget.MAX_ZNODES + " in one request. Use quorate shell.")
                    .with("path", top)
                    .with("count", below)
                    .with("limit", SubtreeBudget.MAX_ZNODES);
        }
    }
}
