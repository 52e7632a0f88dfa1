package io.quorate.simulation.checker;

import io.quorate.model.Acl;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.snapshot.SnapshotSource;
import io.quorate.protocol.snapshot.ZnodeImage;
import io.quorate.protocol.txn.TxnDigest;
import io.quorate.tree.Tree;
import io.quorate.tree.Znode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;

/// A fuzzy snapshot, as ZooKeeper writes it while the tree keeps changing. The zxid is fixed first, then the
/// sessions and the ACL table are written, then each znode in its state at that moment.
///
/// An ACL that is first used after the table was written is missing from it, and is read as the open ACL.
final class FuzzySnapshot implements SnapshotSource {
    private final List<Tree> trees;
    private final RandomGenerator random;
    private final int speed;
    private final Tree first;
    private final Tree withSessions;
    private final Set<List<Acl>> table = new HashSet<>();
    private final List<ZnodeImage> images = new ArrayList<>();
    private int at;

    /// @param trees the trees after successive txns; the snapshot has the zxid of the first
    FuzzySnapshot(List<Tree> trees, RandomGenerator random) {
        this.trees = trees;
        this.random = random;
        this.speed = random.nextInt(1, 12);
        this.first = trees.getFirst();
        advance();
        this.withSessions = trees.get(at);
        Iterator<ZnodeImage> all = withSessions.znodes();
        while (all.hasNext()) {
            List<Acl> acl = all.next().acl();
            if (acl != null) {
                table.add(acl);
            }
        }
        visit("");
    }

    private void visit(String path) {
        advance();
        Znode znode = trees.get(at).find(path.isEmpty() ? "/" : path);
        if (znode == null) {
            return;
        }
        List<Acl> acl = znode.storedAcl();
        boolean written = acl == null || table.contains(acl);
        images.add(new ZnodeImage(path, znode.data(), written ? acl : Acl.OPEN, znode.storedStat()));
        for (String name : znode.childNameList()) {
            visit(path + "/" + name);
        }
    }

    private void advance() {
        at = Math.min(trees.size() - 1, at + Math.max(0, random.nextInt(-8, speed)));
    }

    @Override
    public Zxid zxid() {
        return first.zxid();
    }

    @Override
    public Iterable<Map.Entry<SessionId, Integer>> sessions() {
        return withSessions.sessions();
    }

    @Override
    public int sessionCount() {
        return withSessions.sessionCount();
    }

    @Override
    public Iterator<ZnodeImage> znodes() {
        return images.iterator();
    }

    @Override
    public TxnDigest digest() {
        return first.digest();
    }
}
