package io.quorate.metrics;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/// Counts sizes by namespace, which is what ZooKeeper calls the first part of a path. One thread counts, in some
/// nanoseconds; others may look at any time.
final class Namespaces {
    /// Clients can think of any number of them: those that come later are not counted.
    static final int MOST = 100;

    /// No request and no answer is larger.
    private static final long MOST_BYTES = 1L << 30;

    /// More than there are namespaces, so that a search soon comes to an empty one.
    private static final int PLACES = 256;

    /// A hash table that is searched without making a string of the namespace. Nothing is ever taken out.
    private final AtomicReferenceArray<@Nullable Sizes> all = new AtomicReferenceArray<>(PLACES);

    /// Of the names in the same places: where somebody uses ever new names, most are told apart by these alone.
    private final int[] hashes = new int[PLACES];

    private int known;

    /// What the last path belonged to: many of one come together.
    private @Nullable Sizes latest;

    private record Sizes(String namespace, SoloTally values) {
        boolean areOf(String path) {
            int end = namespace.length() + 1;
            return path.startsWith(namespace, 1) && (path.length() == end || path.charAt(end) == '/');
        }
    }

    void add(String path, long bytes) {
        Sizes sizes = latest;
        if (sizes == null || !sizes.areOf(path)) {
            sizes = find(path);
            latest = sizes;
        }
        if (sizes != null) {
            sizes.values().add(bytes);
        }
    }

    /// Null for the root, for a very long name, and if there are too many.
    private @Nullable Sizes find(String path) {
        int slash = path.indexOf('/', 1);
        int end = slash < 0 ? path.length() : slash;
        int hash = 0;
        for (int i = 1; i < end; i++) {
            hash = 31 * hash + path.charAt(i);
        }
        int place = Math.floorMod(hash, PLACES);
        Sizes sizes = all.get(place);
        while (sizes != null && !(hashes[place] == hash && sizes.areOf(path))) {
            place = (place + 1) % PLACES;
            sizes = all.get(place);
        }
        if (sizes == null && known < MOST && end > 1 && end <= LongPaths.MAX_CHARS) {
            known++;
            sizes = new Sizes(path.substring(1, end), new SoloTally(MOST_BYTES));
            hashes[place] = hash;
            all.set(place, sizes);
        }
        return sizes;
    }

    /// The same namespaces, with nothing counted: whoever draws their curves goes on.
    Namespaces emptied() {
        Namespaces emptied = new Namespaces();
        now().keySet().forEach(namespace -> emptied.find("/" + namespace));
        return emptied;
    }

    Map<String, Distribution> now() {
        Map<String, Distribution> now = new TreeMap<>();
        for (int place = 0; place < PLACES; place++) {
            Sizes sizes = all.get(place);
            if (sizes != null) {
                now.put(sizes.namespace(), sizes.values().now());
            }
        }
        return now;
    }
}
