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

    /// An open-addressing hash table. A lookup allocates no substring. Entries are never removed.
    private final AtomicReferenceArray<@Nullable Sizes> table = new AtomicReferenceArray<>(SLOTS);

    /// The hash of each slot's name. It saves most string comparisons when clients keep using new namespaces.
    private final int[] hashes = new int[SLOTS];

    private int size;

    /// The entry of the previous path. Consecutive paths often have the same namespace.
    private @Nullable Sizes latest;

    private record Sizes(String namespace, SingleWriterHistogram values) {
        boolean matches(String path) {
            int end = namespace.length() + 1;
            return path.startsWith(namespace, 1) && (path.length() == end || path.charAt(end) == '/');
        }
    }

    void add(String path, long bytes) {
        Sizes sizes = latest;
        if (sizes == null || !sizes.matches(path)) {
            sizes = find(path);
            latest = sizes;
        }
        if (sizes != null) {
            sizes.values().add(bytes);
        }
    }

    /// Returns null for the root, for a very long name, or if the table is full.
    private @Nullable Sizes find(String path) {
        int slash = path.indexOf('/', 1);
        int end = slash < 0 ? path.length() : slash;
        int hash = 0;
        for (int i = 1; i < end; i++) {
            hash = 31 * hash + path.charAt(i);
        }
        int slot = Math.floorMod(hash, SLOTS);
        Sizes sizes = table.get(slot);
        while (sizes != null && !(hashes[slot] == hash && sizes.matches(path))) {
            slot = (slot + 1) % SLOTS;
            sizes = table.get(slot);
        }
        if (sizes == null && size < MAX_NAMESPACES && end > 1 && end <= LongPaths.MAX_CHARS) {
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
