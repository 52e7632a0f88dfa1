package io.quorate.metrics;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;

/// A uniform sample of accessed paths, which shows the busy subtrees even if no single path is busy. Thread-safe.
public final class PathSample {
    private static final int CAPACITY = 256;

    /// A longer path counts for an ancestor.
    private static final int MAX_CHARS = 200;

    /// A subtree is busy if it has one in this many accesses.
    private static final int BUSY = 16;

    private final List<String> paths = new ArrayList<>();

    /// The accesses that each sampled path stands for; a power of two.
    private volatile int weight = 1;

    /// Whether to {@link #add} a random one of this many accesses.
    public boolean wants(int accesses) {
        while (weight < accesses) {
            halve();
        }
        return (ThreadLocalRandom.current().nextInt() & (weight - 1)) < accesses;
    }

    public synchronized void add(String path) {
        paths.add(path.length() <= MAX_CHARS ? path : parent(path.substring(0, MAX_CHARS)));
        if (paths.size() >= CAPACITY) {
            halve();
        }
    }

    private synchronized void halve() {
        paths.removeIf(ignored -> ThreadLocalRandom.current().nextBoolean());
        weight = Math.max(weight, 2 * weight);
    }

    /// The estimated accesses of the smallest busy subtrees. Each leaves out the busy subtrees within it.
    public Map<String, Long> busySubtrees() {
        TreeMap<String, Long> open =
                new TreeMap<>(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()));
        List<String> sampled;
        long each;
        synchronized (this) {
            sampled = List.copyOf(paths);
            each = weight;
        }
        sampled.forEach(path -> open.merge(path, 1L, Long::sum));
        Map<String, Long> busy = new HashMap<>();
        for (var deepest = open.pollLastEntry(); deepest != null; deepest = open.pollLastEntry()) {
            if (deepest.getValue() * BUSY >= sampled.size()) {
                busy.put(deepest.getKey(), deepest.getValue() * each);
            } else if (deepest.getKey().length() > 1) {
                open.merge(parent(deepest.getKey()), deepest.getValue(), Long::sum);
            }
        }
        return busy;
    }

    /// The path of a request need not be valid.
    private static String parent(String path) {
        int slash = path.lastIndexOf('/');
        return slash <= 0 ? "/" : path.substring(0, slash);
    }
}
