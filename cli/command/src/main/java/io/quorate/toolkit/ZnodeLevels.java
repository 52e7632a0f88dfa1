package io.quorate.toolkit;

import io.quorate.subtree.ZnodePaths;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// The znodes of a tree by their depth, and among those of one depth by their paths.
record ZnodeLevels(List<List<SubtreeSizes>> all) {
    private static final Comparator<SubtreeSizes> BY_PATH = Comparator.comparing(SubtreeSizes::path);

    static ZnodeLevels of(SubtreeSizes root) {
        return new ZnodeLevels(
                Stream.iterate(List.of(root), level -> !level.isEmpty(), level -> children(level.stream()))
                        .toList());
    }

    private static List<SubtreeSizes> children(Stream<SubtreeSizes> parents) {
        return parents.flatMap(znode -> znode.children().stream())
                .sorted(BY_PATH)
                .toList();
    }

    /// Nothing at depths that this tree does not reach.
    List<SubtreeSizes> at(int depth) {
        return depth < all.size() ? all.get(depth) : List.of();
    }

    /// The children of a znode; nothing if it is not there.
    List<SubtreeSizes> below(String path) {
        return children(
                at(ZnodePaths.depth(path)).stream().filter(znode -> znode.path().equals(path)));
    }

    boolean has(String path) {
        return at(ZnodePaths.depth(path)).stream()
                .anyMatch(znode -> znode.path().equals(path));
    }

    /// The number of znodes and bytes, with the output of Apache's tool.
    String summary() {
        SubtreeSizes root = all.getFirst().getFirst();
        StringBuilder lines = new StringBuilder();
        lines.append("Node count: ").append(root.znodes() + 1).append('\n');
        lines.append("Total size: ").append(root.bytes()).append('\n');
        lines.append("Max depth: ").append(all.size()).append('\n');
        for (int depth = 0; depth < all.size(); depth++) {
            lines.append("Count of nodes at depth %d: %d%n"
                    .formatted(depth, at(depth).size()));
        }
        return lines.toString();
    }
}
