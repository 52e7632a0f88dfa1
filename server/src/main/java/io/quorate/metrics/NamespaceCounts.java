package io.quorate.metrics;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/// Counts something rare by namespace, which is what ZooKeeper calls the first part of a path. One thread counts;
/// others may look at any time.
public final class NamespaceCounts {
    private final Map<String, Long> counts = new ConcurrentHashMap<>();

    /// Clients can think of any number of namespaces: those that come later are not counted.
    public void add(String path) {
        String namespace = path.split("/", 3)[1];
        boolean hasRoom = counts.size() < Namespaces.MOST && namespace.length() < LongPaths.MAX_CHARS;
        if (hasRoom || counts.containsKey(namespace)) {
            counts.merge(namespace, 1L, Long::sum);
        }
    }

    public SortedMap<String, Long> now() {
        return new TreeMap<>(counts);
    }

    void reset() {
        counts.replaceAll((namespace, count) -> 0L);
    }
}
