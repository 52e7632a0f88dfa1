package io.quorate.tree;

import io.quorate.model.SubtreeGrowth;
import io.quorate.model.Zxid;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;

/// Finds the subtrees that hold most of what was written after a zxid. Visits every znode twice, so it must not
/// run on the replica's thread.
public final class GrownSubtrees {
    /// A subtree is named if it has at least this share of all growth, so there are at most this many.
    private static final int MAX_SUBTREES = 4;

    private static final int MAX_PATH_CHARS = 200;

    /// A znode on the way from the root, with the sums for itself and its visited descendants.
    private static final class Level {
        final Znode znode;
        final int pathBytes;
        final Iterator<Znode> children;

        /// Without the subtrees that are named already.
        long grownBytes;

        long bytes;
        long znodes;

        Level(Znode znode, int pathBytes) {
            this.znode = znode;
            this.pathBytes = pathBytes;
            children = znode.children().iterator();
        }
    }

    private final Deque<Level> levels = new ArrayDeque<>();
    private final List<SubtreeGrowth> found = new ArrayList<>();
    private final Zxid since;

    private GrownSubtrees(Zxid since) {
        this.since = since;
    }

    /// Returns the deepest subtrees with at least a quarter of the growth each, largest first. Growth counts
    /// for only one of them.
    public static List<SubtreeGrowth> of(Tree tree, Zxid since) {
        GrownSubtrees search = new GrownSubtrees(since);
        long totalBytes = search.walk(tree.sealedRoot(), Long.MAX_VALUE);
        search.walk(tree.sealedRoot(), totalBytes / MAX_SUBTREES + 1);
        search.found.sort(Comparator.comparingLong(SubtreeGrowth::bytes).reversed());
        return List.copyOf(search.found);
    }

    /// Names each subtree with at least `minBytes` of growth, and returns the rest.
    private long walk(Znode root, long minBytes) {
        Level top = new Level(root, 0);
        levels.push(top);
        while (!levels.isEmpty()) {
            Level level = levels.element();
            if (level.children.hasNext()) {
                visit(level, level.children.next());
                continue;
            }
            if (level.grownBytes >= minBytes) {
                found.add(new SubtreeGrowth(currentPath(), level.bytes, level.znodes));
                level.grownBytes = 0;
            }
            levels.pop();
            if (!levels.isEmpty()) {
                levels.element().grownBytes += level.grownBytes;
                levels.element().bytes += level.bytes;
                levels.element().znodes += level.znodes;
            }
        }
        return top.grownBytes;
    }

    /// A leaf counts for its parent: the name of one of many znodes would not help.
    private void visit(Level parent, Znode znode) {
        int nameBytes = znode.name().length();
        int pathBytes = parent.pathBytes + 1 + nameBytes;
        if (znode.childCount() > 0) {
            levels.push(new Level(znode, pathBytes));
        }
        Level level = levels.element();
        long bytes = MemoryCost.ofZnode(pathBytes, nameBytes, znode.dataLength(), znode.storedAcl());
        level.bytes += bytes;
        level.znodes++;
        if (znode.storedStat().mzxid() > since.value()) {
            level.grownBytes += bytes;
        }
    }

    private String currentPath() {
        StringBuilder path = new StringBuilder();
        Iterator<Level> fromRoot = levels.descendingIterator();
        fromRoot.next();
        while (fromRoot.hasNext() && path.length() <= MAX_PATH_CHARS) {
            path.append('/').append(fromRoot.next().znode.nameString());
        }
        if (path.length() > MAX_PATH_CHARS) {
            return path.substring(0, MAX_PATH_CHARS) + "...";
        }
        return path.isEmpty() ? "/" : path.toString();
    }
}
