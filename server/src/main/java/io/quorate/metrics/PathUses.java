package io.quorate.metrics;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A merged view of several {@link PathUse}.
public final class PathUses {
    private final Collection<PathUse> parts;

    public PathUses(Collection<PathUse> parts) {
        this.parts = List.copyOf(parts);
    }

    /// A path and its accesses per second.
    public record Hot(String path, double perSecond) {}

    /// Returns the distribution of access sizes per namespace.
    public Map<String, Distribution> namespaces() {
        Map<String, List<Distribution>> found = new TreeMap<>();
        for (PathUse part : parts) {
            part.namespaces()
                    .forEach((namespace, sizes) -> found.computeIfAbsent(namespace, ignored -> new ArrayList<>())
                            .add(sizes));
        }
        Map<String, Distribution> sums = new TreeMap<>();
        found.forEach((namespace, distributions) -> sums.put(namespace, Distribution.of(distributions)));
        return sums;
    }

    /// Returns the most used paths, in descending order.
    public List<Hot> hottest(int most) {
        Map<String, Double> rates = new HashMap<>();
        parts.forEach(part -> part.perSecond().forEach((path, rate) -> rates.merge(path, rate, Double::sum)));
        return rates.entrySet().stream()
                .map(entry -> new Hot(entry.getKey(), entry.getValue()))
                .sorted(Comparator.comparingDouble(Hot::perSecond).reversed().thenComparing(Hot::path))
                .limit(most)
                .toList();
    }
}
