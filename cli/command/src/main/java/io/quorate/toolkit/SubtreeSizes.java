package io.quorate.toolkit;

import io.quorate.model.Invariant;
import io.quorate.model.ZnodePath;
import io.quorate.tree.Tree;
import io.quorate.tree.Znode;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;

/// The size of a subtree.
///
/// @param znodes below it
/// @param bytes of data, its own included
record SubtreeSizes(String path, long znodes, long bytes, List<SubtreeSizes> children) {
    static SubtreeSizes of(Tree tree, String path) {
        return of(path, Invariant.requireNonNull(tree.find(path), "there is no znode %s", path));
    }

    private static SubtreeSizes of(String path, Znode znode) {
        long znodes = 0;
        long bytes = znode.dataLength();
        List<SubtreeSizes> children = new ArrayList<>(znode.childCount());
        for (Znode child : znode.childZnodes()) {
            SubtreeSizes sizes = of(ZnodePath.child(path, child.nameString()), child);
            znodes += 1 + sizes.znodes;
            bytes += sizes.bytes;
            children.add(sizes);
        }
        return new SubtreeSizes(path, znodes, bytes, children);
    }

    /// Counts znodes without children, but prints no lines for them.
    ///
    /// @param depth number of levels below this znode; 0 for all
    void print(int depth, PrintWriter out) {
        print(0, depth == 0 ? Integer.MAX_VALUE : depth, out);
        out.println();
    }

    private void print(int level, int deepest, PrintWriter out) {
        String indent = "--".repeat(level);
        out.println(indent + " " + path);
        out.println(indent + "   children: " + znodes);
        out.println(indent + "   data: " + bytes);
        if (level < deepest) {
            children.stream()
                    .filter(child -> child.znodes > 0)
                    .forEach(parent -> parent.print(level + 1, deepest, out));
        }
    }
}
