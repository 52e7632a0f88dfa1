package io.quorate.metrics;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/// Records sizes per namespace, the first element of a path. One thread writes, in a few nanoseconds per value;
/// any thread may read.
final class NamespaceSizes {
    /// Clients can create any number of namespaces, so those beyond this limit are not counted.
    static final int MAX_NAMESPACES = 100;

    /// The maximum size of a request or reply.
    private static final long MAX_BYTES = 1L << 30;

    /// Well above the number of namespaces, so that linear probing soon finds an empty slot.
    private static final int SLOTS = 256;

    /// The multiplier of Fibonacci hashing.
    private static final int SCATTER = 0x9E3779B9;

    /// An open-addressing hash table. A lookup allocates no substring. Entries are never removed.
    private final AtomicReferenceArray<@Nullable Sizes> table = new AtomicReferenceArray<>(SLOTS);

    /// The hash of each slot's name. It saves most string comparisons when clients keep using new namespaces.
    private final int[] hashes = new int[SLOTS];

    private int size;

    /// The previous path and the end of its namespace. Consecutive paths often have the same namespace.
    private String latestPath = "/";

    private int latestEnd = 1;

    /// The entry of that namespace; null if it is not counted.
    private @Nullable Sizes latest;

    private record Sizes(String namespace, SingleWriterHistogram values) {
        boolean matches(String path) {
            int end = namespace.length() + 1;
            return path.startsWith(namespace, 1) && (path.length() == end || path.charAt(end) == '/');
        }
    }

    void add(String path, long bytes) {
        Sizes sizes = isInLatestNamespace(path) ? latest : find(path);
        if (sizes != null) {
            sizes.values().add(bytes);
        }
    }

    private boolean isInLatestNamespace(String path) {
        int end = latestEnd;
        return path.regionMatches(0, latestPath, 0, end) && (path.length() == end || path.charAt(end) == '/');
    }

    /// Returns null for the root, for a very long name, or if the table is full.
    private @Nullable Sizes find(String path) {
        int slash = path.indexOf('/', 1);
        int end = slash < 0 ? path.length() : slash;
        if (end <= 1 || end > LongPaths.MAX_CHARS) {
            return null;
        }
        latest = findOrAdd(path, end);
        latestPath = LongPaths.shortened(path);
        latestEnd = end;
        return latest;
    }

    private @Nullable Sizes findOrAdd(String path, int end) {
        int hash = 0;
        for (int i = 1; i < end; i++) {
            hash = 31 * hash + path.charAt(i);
        }
        // Names that differ in a number have adjacent hashes, which would form long runs of occupied slots.
        int slot = ((hash * SCATTER) >>> 16) % SLOTS;
        Sizes sizes = table.get(slot);
        while (sizes != null && !(hashes[slot] == hash && sizes.matches(path))) {
            slot = (slot + 1) % SLOTS;
            sizes = table.get(slot);
        }
        if (sizes == null && size < MAX_NAMESPACES) {
            size++;
            sizes = new Sizes(path.substring(1, end), new SingleWriterHistogram(MAX_BYTES));
            hashes[slot] = hash;
            table.set(slot, sizes);
        }
        return sizes;
    }

    /// Returns a copy with the same namespaces and no values, so that their time series continue after a reset.
    NamespaceSizes emptied() {
        NamespaceSizes emptied = new NamespaceSizes();
        snapshot().keySet().forEach(namespace -> emptied.find("/" + namespace));
        return emptied;
    }

    Map<String, Distribution> snapshot() {
        Map<String, Distribution> now = new TreeMap<>();
        for (int slot = 0; slot < SLOTS; slot++) {
            Sizes sizes = table.get(slot);
            if (sizes != null) {
                now.put(sizes.namespace(), sizes.values().snapshot());
            }
        }
        return now;
    }
}
