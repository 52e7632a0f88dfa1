package io.quorate.metrics;

import java.util.Map;

/// Statistics of reads or of writes: the bytes per namespace, and the access rates of the hottest paths.
///
/// Only one thread at a time may add; any thread may call the other methods.
public final class PathStats {
    private volatile NamespaceSizes namespaces = new NamespaceSizes();
    private volatile HotPaths paths = new HotPaths(System::nanoTime);

    /// @param bytes the size of the access, as ZooKeeper calculates it
    public void add(String path, long bytes) {
        namespaces.add(path, bytes);
        paths.add(path);
    }

    Map<String, Distribution> namespaces() {
        return namespaces.snapshot();
    }

    Map<String, Double> perSecond() {
        return paths.perSecond();
    }

    /// Resets all values, but keeps the names of the namespaces.
    public void reset() {
        namespaces = namespaces.emptied();
        paths = new HotPaths(System::nanoTime);
    }
}
