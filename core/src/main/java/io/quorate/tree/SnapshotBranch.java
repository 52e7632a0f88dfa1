package io.quorate.tree;

import io.quorate.model.Acl;
import io.quorate.model.StoredStat;
import io.quorate.protocol.MalformedException;
import io.quorate.protocol.snapshot.EncodedZnode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The current branch of the tree while a snapshot is loaded. The znodes from the root to the last added one
/// are open: they can still get children. All other znodes are closed, with their children sorted and packed.
///
/// Snapshots are in depth-first order, so each znode is opened and closed once. Any other order with parents
/// before children also works, at the cost of reopening znodes.
final class SnapshotBranch {
    private final TreeEdit edit;
    private final TtlForms forms;

    /// The first `depth` elements are the open znodes, starting at the root. The rest are kept for reuse.
    private final List<OpenZnode> levels = new ArrayList<>();

    private int depth;

    /// The path of the deepest open znode. The paths of its ancestors are prefixes of it. Trailing bytes are
    /// stale.
    private byte[] path = new byte[128];

    private final byte[] scratch = new byte[1024];

    /// @param edit counts the added znodes and receives the root at the end; must already contain the sessions
    SnapshotBranch(TreeEdit edit, TtlForms forms) {
        this.edit = edit;
        this.forms = forms;
    }

    private static final class OpenZnode {
        private int pathBytes;

        /// The {@linkplain Znode#packed packed} znode, without the children in `added`.
        private Object znode = new byte[0];

        /// The packed children added since the znode was opened.
        private final List<Object> added = new ArrayList<>(0);
    }

    void add(EncodedZnode image) {
        byte[] bytes = image.path();
        int from = image.pathFrom();
        int to = image.pathTo();
        if (depth == 0) {
            if (from != to) {
                throw new MalformedException(
                        "snapshot: the first znode is " + image.pathText() + "; expected the root");
            }
            push(image);
            return;
        }
        int slash = ZnodeName.lastSlash(bytes, from, to);
        if (from == to || bytes[from] != '/' || slash == to - 1) {
            throw new MalformedException(
                    "snapshot: a znode has the path \"" + image.pathText() + "\"; expected a slash and a name");
        }
        closeUntilAncestor(bytes, from, slash);
        reopen(image, slash);
        push(image);
    }

    private void push(EncodedZnode image) {
        List<Acl> acl = image.acl() == null ? null : edit.intern(image.acl());
        StoredStat stat = image.stat();
        OwnerType ownerType = OwnerType.of(stat.ephemeralOwner(), forms, edit.sessions());
        Object znode = Znode.packed(image, acl, stat, ownerType, scratch);
        if (ownerType == OwnerType.NONE && !ZnodeDigest.isExempt(image)) {
            int dataBytes = Math.max(0, image.dataLength());
            int nameBytes = Znode.nameOfPacked(znode).length();
            edit.registerPlain(
                    Znode.digestOfPacked(znode),
                    Math.max(1, image.pathChars()) + dataBytes,
                    MemoryCost.ofZnode(image.pathTo() - image.pathFrom(), nameBytes, dataBytes, acl),
                    acl);
        } else {
            edit.register(image.pathText(), Znode.unpacked(znode));
        }
        open(image, image.pathTo(), znode);
    }

    /// @param to the end of the znode's path within the path of `image`
    private void open(EncodedZnode image, int to, Object znode) {
        int pathBytes = to - image.pathFrom();
        if (pathBytes > path.length) {
            path = Arrays.copyOf(path, 2 * pathBytes);
        }
        System.arraycopy(image.path(), image.pathFrom(), path, 0, pathBytes);
        if (depth == levels.size()) {
            levels.add(new OpenZnode());
        }
        OpenZnode next = levels.get(depth++);
        next.pathBytes = pathBytes;
        next.znode = znode;
    }

    private OpenZnode last() {
        return levels.get(depth - 1);
    }

    /// Closes znodes until the deepest open one is the given path or an ancestor of it. The path is in `bytes`
    /// from `from` to `to` (exclusive).
    private void closeUntilAncestor(byte[] bytes, int from, int to) {
        int mismatch = Arrays.mismatch(path, 0, last().pathBytes, bytes, from, to);
        int common = mismatch < 0 ? to - from : mismatch;
        while (last().pathBytes > common || !isNameEnd(bytes, from + last().pathBytes, to)) {
            close();
        }
    }

    private static boolean isNameEnd(byte[] bytes, int at, int to) {
        return at == to || bytes[at] == '/';
    }

    private void close() {
        Object done = withAddedChildren(last());
        depth--;
        last().added.add(done);
    }

    /// Returns the packed znode including its added children.
    private Object withAddedChildren(OpenZnode done) {
        List<Object> added = done.added;
        if (added.isEmpty()) {
            return done.znode;
        }
        if (firstOutOfOrder(added) != null) {
            added.sort(Comparator.comparing(Znode::nameOfPacked));
            Object duplicate = firstOutOfOrder(added);
            if (duplicate != null) {
                throw duplicateError(done, duplicate);
            }
        }
        Znode znode = Znode.unpacked(done.znode);
        Children children = znode.children().isEmpty() ? Children.ofSortedPacked(added) : mergeChildren(done, znode);
        added.clear();
        edit.onChildrenChanged(znode.children(), children);
        return znode.withChildren(children).packed();
    }

    /// The first child whose name is not greater than the one before. Always null for snapshots that Quorate wrote.
    private static @Nullable Object firstOutOfOrder(List<Object> added) {
        for (int i = 1; i < added.size(); i++) {
            if (Znode.nameOfPacked(added.get(i)).compareTo(Znode.nameOfPacked(added.get(i - 1))) <= 0) {
                return added.get(i);
            }
        }
        return null;
    }

    private Children mergeChildren(OpenZnode done, Znode znode) {
        Children children = znode.children();
        for (Object child : done.added) {
            if (children.get(Znode.nameOfPacked(child)) != null) {
                throw duplicateError(done, child);
            }
            children = children.with(Znode.unpacked(child));
        }
        return children;
    }

    private MalformedException duplicateError(OpenZnode parent, Object child) {
        return new MalformedException("snapshot: the znode "
                + new String(path, 0, parent.pathBytes, StandardCharsets.UTF_8) + "/" + Znode.nameOfPacked(child)
                + " occurs twice; expected once");
    }

    /// Reopens the closed znodes between the deepest open one and the parent of `image`, whose path ends at
    /// `slash`. A depth-first snapshot has none.
    private void reopen(EncodedZnode image, int slash) {
        while (last().pathBytes < slash - image.pathFrom()) {
            OpenZnode parent = last();
            Znode znode = Znode.unpacked(withAddedChildren(parent));
            int from = image.pathFrom() + parent.pathBytes + 1;
            int end = ZnodeName.endAfter(image.path(), from - 1, slash);
            ZnodeName name = new ZnodeName(image.path(), from, end);
            Znode child = znode.children().get(name);
            if (child == null) {
                throw new MalformedException("snapshot: the znode " + image.pathText() + " comes before its parent");
            }
            Children others = znode.children().without(name);
            edit.onChildrenChanged(znode.children(), others);
            parent.znode = znode.withChildren(others).packed();
            open(image, end, child.packed());
        }
    }

    /// Closes all open znodes and passes the root to the edit.
    ///
    /// @throws MalformedException if no znode was added
    void finish() {
        if (depth == 0) {
            throw new MalformedException("snapshot: there are no znodes; expected the root at least");
        }
        while (depth > 1) {
            close();
        }
        edit.setRoot(Znode.unpacked(withAddedChildren(last())));
    }
}
