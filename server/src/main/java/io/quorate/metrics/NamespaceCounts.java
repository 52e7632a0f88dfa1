package io.quorate.metrics;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/// Counts rare events per namespace, the first element of a path. One thread writes; any thread may read.
public final class NamespaceCounts {
    private final Map<String, Long> counts = new ConcurrentHashMap<>();

    /// Clients can create any number of namespaces, so those beyond the limit are not counted.
    public void add(String path) {
        String namespace = path.split("/", 3)[1];
        boolean hasRoom = counts.size() < NamespaceSizes.MAX_NAMESPACES && namespace.length() < LongPaths.MAX_CHARS;
        if (hasRoom || counts.containsKey(namespace)) {
            counts.merge(namespace, 1L, Long::sum);
        }
    }

    public SortedMap<String, Long> snapshot() {
        return new TreeMap<>(counts);
    }

    void reset() {
        counts.replaceAll((namespace, count) -> 0L);
    }
}
