package io.quorate.simulation.operator;

import io.quorate.simulation.report.Counters;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// The servers whose files the operator has left alone since all members last served one tree, and the writes that
/// these servers must go on serving.
final class IntactMajority {
    private final Counters counters;
    private final Set<Integer> intact = new TreeSet<>();

    /// The intact servers that have served each write.
    private final Map<Integer, Set<Integer>> holders = new TreeMap<>();

    private Members members;
    private boolean exists;
    private boolean isEachLossNoticed;
    private int generation;

    IntactMajority(Members members, Counters counters) {
        this.members = members;
        this.counters = counters;
    }

    /// All `current` members serve `writes`.
    void renew(Members current, Set<Integer> writes) {
        members = current;
        intact.clear();
        intact.addAll(members.all());
        holders.clear();
        intact.forEach(server -> onServed(server, writes));
        generation += exists ? 0 : 1;
        exists = true;
        isEachLossNoticed = true;
    }

    boolean exists() {
        return exists;
    }

    boolean isIntact(int server) {
        return intact.contains(server);
    }

    /// Rises whenever the operator may have replaced the ensemble's history.
    int generation() {
        return generation;
    }

    /// Those of `running` that must serve.
    List<Integer> among(Collection<Integer> running) {
        List<Integer> servers = running.stream().filter(intact::contains).toList();
        return exists && members.isMajority(servers) ? servers : List.of();
    }

    void onChanged(int server) {
        intact.remove(server);
        holders.values().forEach(servers -> servers.remove(server));
        if (!members.isMajority(intact)) {
            giveUp("the files of half the voters or more were changed");
        }
    }

    /// A server may vote without writes that it has acknowledged: it has an older copy that no running server
    /// recognizes, or other software runs. A write is then safe only on a majority of intact servers.
    void allowUnnoticedLoss() {
        isEachLossNoticed = false;
    }

    void giveUp(String reason) {
        if (exists) {
            counters.count(OperatorRun.EXEMPT + "no intact majority, as " + reason);
        }
        exists = false;
    }

    void onServed(int server, Set<Integer> writes) {
        if (intact.contains(server)) {
            writes.forEach(write ->
                    holders.computeIfAbsent(write, _ -> new TreeSet<>()).add(server));
        }
    }

    Set<Integer> promisedWrites() {
        Set<Integer> writes = new TreeSet<>();
        holders.forEach((write, servers) -> {
            if (exists && (isEachLossNoticed || members.isMajority(servers))) {
                writes.add(write);
            }
        });
        return writes;
    }
}
