package io.quorate.tree;

import io.quorate.model.Acl;
import io.quorate.model.StoredStat;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.snapshot.ZnodeImage;
import io.quorate.protocol.snapshot.ZnodeView;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Traverses all znodes depth first: each znode before its children, and siblings in ascending order of name.
/// The walk is itself the view of its current znode.
final class ZnodeWalk implements Iterator<ZnodeView>, ZnodeView {
    /// A znode with children not yet visited, and the length of its path.
    private record Level(int pathBytes, BTreeCursor children) {}

    private final Deque<Level> levels = new ArrayDeque<>();
    private final Znode root;

    /// Kept {@linkplain Znode#packed packed}, to avoid allocating an object for each of millions of znodes.
    private @Nullable Object current;

    /// The path of the current znode. Only the first `pathBytes` bytes are valid.
    private byte[] path = new byte[128];

    private int pathBytes;

    ZnodeWalk(Znode root) {
        this.root = root;
    }

    /// Returns the traversal as an iterator of images.
    static Iterator<ZnodeImage> images(Znode root) {
        ZnodeWalk walk = new ZnodeWalk(root);
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return walk.hasNext();
            }

            @Override
            public ZnodeImage next() {
                return walk.next().image();
            }
        };
    }

    @Override
    public boolean hasNext() {
        return current == null || !levels.isEmpty();
    }

    @Override
    public ZnodeWalk next() {
        if (current == null) {
            visit(root);
            return this;
        }
        Level level = levels.element();
        level.children.prefetchLeaf();
        Object child = level.children.next();
        if (!level.children.hasNext()) {
            levels.pop();
        }
        pathBytes = level.pathBytes;
        appendName(Znode.nameOfPacked(child));
        visit(child);
        return this;
    }

    private void visit(Object packed) {
        current = packed;
        if (packed instanceof Znode znode && znode.childCount() > 0) {
            levels.push(new Level(pathBytes, znode.children().cursor()));
        }
    }

    private void appendName(ZnodeName name) {
        int end = pathBytes + 1 + name.length();
        if (end > path.length) {
            path = Arrays.copyOf(path, 2 * end);
        }
        path[pathBytes] = '/';
        System.arraycopy(name.bytes(), name.from(), path, pathBytes + 1, name.length());
        pathBytes = end;
    }

    private Znode current() {
        return Znode.unpacked(Objects.requireNonNull(current, "call next first"));
    }

    @Override
    public @Nullable List<Acl> acl() {
        return current instanceof byte[] ? Acl.OPEN : current().storedAcl();
    }

    @Override
    public StoredStat stat() {
        return ZnodeRecord.stat(record());
    }

    byte[] record() {
        return Znode.recordOf(Objects.requireNonNull(current));
    }

    /// Empty for the root.
    String path() {
        return new String(path, 0, pathBytes, StandardCharsets.UTF_8);
    }

    @Override
    public void writePathAndData(JuteWriter out) {
        out.writeInt(pathBytes);
        out.writeBytes(path, 0, pathBytes);
        if (current instanceof byte[] record) {
            ZnodeRecord.writeData(record, out);
        } else {
            current().writeData(out);
        }
    }

    private ZnodeImage image() {
        return new ZnodeImage(path(), current().data(), acl(), stat());
    }

    /// Whether both have equal images in the same order.
    static boolean same(Iterator<ZnodeImage> ours, Iterator<ZnodeImage> theirs) {
        while (ours.hasNext() && theirs.hasNext()) {
            if (!same(ours.next(), theirs.next())) {
                return false;
            }
        }
        return ours.hasNext() == theirs.hasNext();
    }

    /// Whether two images are equal, comparing their data by content.
    static boolean same(ZnodeImage a, ZnodeImage b) {
        return a.path().equals(b.path())
                && Arrays.equals(a.data(), b.data())
                && Objects.equals(a.acl(), b.acl())
                && a.stat().equals(b.stat());
    }
}
