package io.quorate.console;

import io.quorate.client.Client;
import io.quorate.subtree.Omissions;
import io.quorate.subtree.SubtreeWalk;
import io.quorate.subtree.ZnodeCopy;
import io.quorate.subtree.ZnodeReader;
import java.util.ArrayList;
import java.util.List;

/// Reads a whole subtree into memory, within a budget.
///
/// @param omissions receives the znodes that cannot be read
record Subtree(Client client, String top, SubtreeBudget budget, Omissions omissions) {
    /// Each reply may have a megabyte before the budget counts it.
    private static final int MAX_IN_FLIGHT = 32;

    Subtree(Client client, String top) {
        this(client, top, Omissions.forbidden());
    }

    Subtree(Client client, String top, Omissions omissions) {
        this(client, top, SubtreeBudget.of(top), omissions);
    }

    /// `top` and the paths of all znodes below it, parents before their children.
    ///
    /// @throws HttpErrorException if there are too many of them, or they are too long
    List<String> paths() throws InterruptedException, HttpErrorException {
        checkCount(Client.await(client.getAllChildrenNumber(top)));
        List<String> paths = new ArrayList<>();
        SubtreeWalk walk = new SubtreeWalk(client, top, SubtreeWalk.ALL, omissions);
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
        // Without the top, nothing would be left.
        AclLines.checkNotHidden(top, Client.await(client.getAcl(top)).acl());
        var scope = omissions.areForbidden() ? ZnodeReader.Scope.ACLS : ZnodeReader.Scope.COPIES;
        var reader = new ZnodeReader(client, top, scope, MAX_IN_FLIGHT, omissions);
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
