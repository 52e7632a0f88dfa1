package io.quorate.toolkit;

import io.quorate.admin.Fields;
import io.quorate.shell.format.JsonLine;
import java.io.PrintWriter;
import java.util.List;

/// Prints the znodes whose subtrees differ in size by more than a limit, with the output of Apache's tool.
///
/// @param bytes the limit in bytes of data
/// @param znodes the limit in znodes
/// @param all whether to print znodes within the limits too
record SizeDifferences(PrintWriter out, long bytes, long znodes, boolean all, boolean json) {
    /// @param left in ascending order of their paths, and so is `right`
    void print(List<SubtreeSizes> left, List<SubtreeSizes> right) {
        int l = 0;
        int r = 0;
        while (l < left.size() && r < right.size()) {
            int order = left.get(l).path().compareTo(right.get(r).path());
            if (order < 0) {
                oneSided("left", left.get(l++));
            } else if (order > 0) {
                oneSided("right", right.get(r++));
            } else {
                both(left.get(l++), right.get(r++));
            }
        }
        left.subList(l, left.size()).forEach(znode -> oneSided("left", znode));
        right.subList(r, right.size()).forEach(znode -> oneSided("right", znode));
    }

    private void oneSided(String side, SubtreeSizes znode) {
        if (matters(znode.bytes(), znode.znodes())) {
            out.println(
                    json
                            ? line(znode, side, znode.bytes(), znode.znodes())
                            : "Node %s found only in %s tree. Descendant size: %d. Descendant count: %d"
                                    .formatted(name(znode), side, znode.bytes(), znode.znodes()));
        } else if (all) {
            out.println("Filtered %s node %s of size %d".formatted(side, name(znode), znode.bytes()));
        }
    }

    private void both(SubtreeSizes left, SubtreeSizes right) {
        long moreBytes = right.bytes() - left.bytes();
        long moreZnodes = right.znodes() - left.znodes();
        if (matters(Math.abs(moreBytes), Math.abs(moreZnodes))) {
            out.println(
                    json
                            ? line(left, "both", moreBytes, moreZnodes)
                            : "Node %s found in both trees. Delta: %d bytes, %d descendants"
                                    .formatted(name(left), moreBytes, moreZnodes));
        } else if (all) {
            out.println("Filtered node %s of left size %d, right size %d"
                    .formatted(name(left), left.bytes(), right.bytes()));
        }
    }

    private static String line(SubtreeSizes znode, String side, long bytes, long znodes) {
        return JsonLine.of(new Fields()
                .with("path", znode.path())
                .with("in", side)
                .with("bytes", bytes)
                .with("znodes", znodes));
    }

    private boolean matters(long moreBytes, long moreZnodes) {
        return moreBytes > bytes || moreZnodes > znodes;
    }

    /// Apache's tool has no name for the root.
    private static String name(SubtreeSizes znode) {
        return znode.path().equals("/") ? "" : znode.path();
    }
}
