package io.quorate.toolkit;

import io.quorate.admin.Numbers;
import io.quorate.model.SessionId;
import io.quorate.model.StoredStat;
import io.quorate.model.ZnodePath;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.DigestAt;
import io.quorate.tree.Tree;
import io.quorate.tree.Znode;
import java.io.PrintWriter;
import java.util.Base64;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A snapshot as text, with the output of Apache's tool, but with children sorted by name.
record SnapshotText(PrintWriter out, boolean withData) {
    private static final String RULE = "----";

    /// @param named the zxid in the name of the file
    void print(Tree tree, Zxid named, @Nullable DigestAt digest) {
        out.println("ZNode Details (count=" + tree.znodeCount() + "):");
        Znode root = tree.find("/");
        long last = root == null ? 0 : print("/", root);
        out.println(RULE);
        out.println("Session Details (sid, timeout, ephemeralCount):");
        for (Map.Entry<SessionId, Integer> session : tree.sessions()) {
            out.println("%#016x, %d, %d"
                    .formatted(
                            session.getKey().value(),
                            session.getValue(),
                            tree.ephemeralsOf(session.getKey()).size()));
        }
        if (digest != null) {
            out.println(
                    "Target zxid digest is: " + Long.toHexString(digest.zxid().value()) + ", "
                            + digest.digest().treeDigest());
        }
        out.println(RULE);
        out.println("Last zxid: 0x" + Long.toHexString(Math.max(named.value(), last)));
    }

    /// @return the last zxid that changed this znode or one below it
    private long print(String path, Znode znode) {
        StoredStat stat = znode.storedStat();
        out.println(RULE);
        out.println(path);
        number("cZxid", stat.czxid());
        out.println("  ctime = " + Numbers.time(stat.ctime()));
        number("mZxid", stat.mzxid());
        out.println("  mtime = " + Numbers.time(stat.mtime()));
        number("pZxid", stat.pzxid());
        out.println("  cversion = " + stat.cversion());
        out.println("  dataVersion = " + stat.version());
        out.println("  aclVersion = " + stat.aversion());
        number("ephemeralOwner", stat.ephemeralOwner());
        byte[] data = znode.data();
        if (withData) {
            out.println("  data = " + (data == null ? "" : Base64.getEncoder().encodeToString(data)));
        } else {
            out.println("  dataLength = " + znode.dataLength());
        }
        long last = Math.max(stat.mzxid(), stat.pzxid());
        for (Znode child : znode.childZnodes()) {
            last = Math.max(last, print(ZnodePath.child(path, child.nameString()), child));
        }
        return last;
    }

    private void number(String name, long value) {
        out.println("  %s = %#016x".formatted(name, value));
    }
}
