package io.quorate.console;

import io.quorate.client.Client;
import io.quorate.subtree.Omissions;
import io.quorate.subtree.SubtreeWalk;
import io.quorate.subtree.ZnodeCopy;
import io.quorate.subtree.ZnodeReader;
import io.quorate.subtree.ZnodeType;
import io.quorate.tree.Tree;
import io.quorate.tree.Znode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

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

    /// @param tree this server's, which has the types of the znodes
    /// @throws HttpErrorException if they are too many or too large, or if the server hides a part of an ACL
    List<ZnodeCopy> copies(Supplier<Tree> tree) throws InterruptedException, HttpErrorException {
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
            copies.add(new ZnodeCopy(
                    znode.content().with(budget.addAcl(znode.acl()), ZnodeType.PERSISTENT), znode.stat()));
        }
        Tree now = tree.get();
        copies.replaceAll(copy -> typed(copy, now.find(copy.path())));
        return copies;
    }

    /// @param stored null if it was deleted meanwhile
    private static ZnodeCopy typed(ZnodeCopy copy, @Nullable Znode stored) {
        return stored == null
                ? copy
                : new ZnodeCopy(copy.content().with(copy.acl(), ZnodeType.of(stored)), copy.stat());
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
