package io.quorate.tree;

import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.protocol.snapshot.ZnodeImage;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnHeader;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Builds trees for tests.
public final class Trees {
    private Trees() {}

    /// The tree after a txn of session 1 with the next zxid.
    public static Tree after(Tree tree, Txn txn) {
        return tree.apply(new TxnHeader(new SessionId(1), 0, tree.zxid().next(), 0), txn)
                .tree();
    }

    /// Adds a persistent znode, without the checks of a leader.
    public static Tree with(Tree tree, String path, byte @Nullable [] data) {
        return after(tree, new Txn.Create(OpCode.CREATE, path, data, Acl.OPEN, false, 1, 0));
    }

    static List<ZnodeImage> images(Tree tree) {
        List<ZnodeImage> images = new ArrayList<>();
        tree.znodes().forEachRemaining(images::add);
        return images;
    }

    /// Loads a snapshot of `saved` that has its znodes in the given order.
    static Tree load(Tree saved, List<ZnodeImage> znodes) {
        TreeBuilder builder = new TreeBuilder();
        saved.sessions().forEach(session -> builder.session(session.getKey(), session.getValue()));
        znodes.forEach(builder::znode);
        return builder.build(saved.zxid());
    }

    static Tree restarted(Tree tree) {
        return load(tree, images(tree));
    }
}
