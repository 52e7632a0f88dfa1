package io.quorate.simulation.client;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/// The small set of paths that all clients use, so that their operations conflict.
final class Paths {
    /// The name prefix of sequential znodes.
    static final String SEQUENTIAL_PREFIX = "n-";

    private static final List<String> ALL = all();
    private static final List<String> PARENTS = List.of("/a", "/b", "/c", "/d", "/a/x", "/b/x", "/c/y");

    private Paths() {}

    private static List<String> all() {
        List<String> paths = new ArrayList<>();
        for (String top : List.of("/a", "/b", "/c", "/d")) {
            // Parents are listed twice, because their children need them.
            paths.add(top);
            paths.add(top);
            for (String middle : List.of("/x", "/y")) {
                paths.add(top + middle);
                paths.add(top + middle);
                paths.add(top + middle + "/k");
                paths.add(top + middle + "/l");
            }
        }
        return List.copyOf(paths);
    }

    static String any(RandomGenerator random) {
        return ALL.get(random.nextInt(ALL.size()));
    }

    /// A path that may have children; occasionally the root.
    static String parent(RandomGenerator random) {
        return random.nextInt(12) == 0 ? "/" : PARENTS.get(random.nextInt(PARENTS.size()));
    }

    /// A path that requests a page of children: from the start, or after a name that may exist.
    static String page(RandomGenerator random) {
        String parent = parent(random);
        String all = (parent.equals("/") ? "" : parent) + "/zookeeper_children";
        return switch (random.nextInt(3)) {
            case 0 -> all;
            case 1 -> all + "/x";
            default -> all + "/" + SEQUENTIAL_PREFIX + "0000000005";
        };
    }

    /// A path prefix for a sequential create.
    static String prefix(RandomGenerator random) {
        String parent = PARENTS.get(random.nextInt(PARENTS.size()));
        return parent + "/" + SEQUENTIAL_PREFIX;
    }
}
