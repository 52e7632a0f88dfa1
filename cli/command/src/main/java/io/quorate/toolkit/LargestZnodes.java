package io.quorate.toolkit;

import io.quorate.protocol.snapshot.ZnodeImage;
import io.quorate.tree.Tree;
import java.io.PrintWriter;
import java.util.Comparator;
import java.util.Iterator;
import java.util.PriorityQueue;

/// The znodes with the most data.
final class LargestZnodes {
    private record Large(int bytes, String path) {}

    private static final Comparator<Large> SMALLEST_FIRST =
            Comparator.comparingInt(Large::bytes).thenComparing(Large::path, Comparator.reverseOrder());

    private LargestZnodes() {}

    /// Prints the `most` largest, the largest first, with the bytes of each.
    static void print(Tree tree, int most, PrintWriter out) {
        PriorityQueue<Large> largest = new PriorityQueue<>(SMALLEST_FIRST);
        for (Iterator<ZnodeImage> znodes = tree.znodes(); znodes.hasNext(); ) {
            ZnodeImage znode = znodes.next();
            byte[] data = znode.data();
            largest.add(new Large(data == null ? 0 : data.length, znode.path().isEmpty() ? "/" : znode.path()));
            if (largest.size() > most) {
                var unused = largest.remove();
            }
        }
        largest.stream()
                .sorted(SMALLEST_FIRST.reversed())
                .forEach(znode -> out.println("%10d  %s".formatted(znode.bytes(), znode.path())));
    }
}
