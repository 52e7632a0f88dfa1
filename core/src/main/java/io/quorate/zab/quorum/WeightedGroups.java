package io.quorate.zab.quorum;

import io.quorate.model.ServerId;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// ZooKeeper's hierarchical quorums: a quorum needs more than half of the weight in more than half of the groups.
/// Groups whose total weight is 0 do not count.
///
/// @param groups the servers of each group, by group number; a server is in at most one group
/// @param weights the weight of each server; the default is 1
public record WeightedGroups(SortedMap<Long, SortedSet<ServerId>> groups, SortedMap<ServerId, Long> weights) {
    public WeightedGroups {
        SortedMap<Long, SortedSet<ServerId>> copy = new TreeMap<>();
        groups.forEach((group, servers) -> copy.put(group, Collections.unmodifiableSortedSet(new TreeSet<>(servers))));
        groups = Collections.unmodifiableSortedMap(copy);
        weights = Collections.unmodifiableSortedMap(new TreeMap<>(weights));
    }

    public long weight(ServerId server) {
        return weights.getOrDefault(server, 1L);
    }

    public boolean contains(ServerId server) {
        return groups.values().stream().anyMatch(servers -> servers.contains(server));
    }

    boolean isQuorum(Collection<ServerId> servers) {
        int counted = 0;
        int agreeing = 0;
        for (SortedSet<ServerId> group : groups.values()) {
            long total = group.stream().mapToLong(this::weight).sum();
            if (total == 0) {
                continue;
            }
            counted++;
            long agreeingWeight = group.stream()
                    .filter(servers::contains)
                    .mapToLong(this::weight)
                    .sum();
            if (agreeingWeight > total / 2) {
                agreeing++;
            }
        }
        return agreeing > counted / 2;
    }

    /// The `group.` and `weight.` lines, each with a newline.
    String text() {
        StringBuilder text = new StringBuilder();
        groups.forEach((group, servers) -> {
            text.append("group.").append(group).append('=');
            text.append(
                    String.join(":", servers.stream().map(ServerId::toString).toList()));
            text.append('\n');
        });
        for (Map.Entry<ServerId, Long> weight : weights.entrySet()) {
            text.append("weight.").append(weight.getKey()).append('=').append(weight.getValue());
            text.append('\n');
        }
        return text.toString();
    }
}
