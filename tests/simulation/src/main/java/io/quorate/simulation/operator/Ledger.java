package io.quorate.simulation.operator;

import io.quorate.simulation.report.Counters;
import io.quorate.simulation.report.Guarantee;
import io.quorate.storage.directory.DataDirectory;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The acknowledged writes: with which others each was served, and whether a file must still have it.
final class Ledger {
    private final Site site;
    private final Counters counters;

    /// What the client of each write saw right after that write.
    private final Map<Integer, Set<Integer>> trees = new TreeMap<>();

    private final Set<Integer> owed = new TreeSet<>();
    private int lastWrite;

    Ledger(Site site, Counters counters) {
        this.site = site;
        this.counters = counters;
    }

    /// The number of the write; null if it was not acknowledged.
    @Nullable
    Integer write(int server) {
        Set<Integer> tree = site.write(server, ++lastWrite);
        if (tree == null) {
            return null;
        }
        counters.count("writes acknowledged");
        trees.put(lastWrite, tree);
        owed.add(lastWrite);
        return lastWrite;
    }

    /// The acknowledged writes that `server` serves; null if it does not serve.
    @Nullable
    Set<Integer> read(int server) {
        Set<Integer> served = site.read(server);
        return served == null ? null : acknowledgedUpTo(lastWrite, served);
    }

    private Set<Integer> acknowledgedUpTo(int last, Set<Integer> writes) {
        return writes.stream()
                .filter(write -> write <= last && trees.containsKey(write))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// A tree that has a write must have exactly the earlier writes that the client of that write saw.
    void checkHasExisted(int server, Set<Integer> served) {
        for (int write : served) {
            Set<Integer> seen = acknowledgedUpTo(write, Objects.requireNonNull(trees.get(write)));
            if (!seen.equals(acknowledgedUpTo(write, served))) {
                throw Guarantee.I_ONE_HISTORY.violation(
                        "server %s serves the writes %s, but write %s was made in %s", server, served, write, seen);
            }
        }
    }

    void checkKept() {
        Set<Integer> erased = missingFrom(_ -> true);
        if (!erased.isEmpty()) {
            throw Guarantee.I_KEPT.violation("the acknowledged writes %s are in no file", erased);
        }
    }

    /// Expects no more of the writes that are in no file of the servers that match.
    void forgiveUnlessOn(Predicate<Integer> servers, String reason) {
        Set<Integer> missing = missingFrom(servers);
        counters.count(OperatorRun.EXEMPT + reason, missing.size());
        owed.removeAll(missing);
    }

    private Set<Integer> missingFrom(Predicate<Integer> servers) {
        Set<Integer> missing = new TreeSet<>(owed);
        for (int server = 1; server <= Sequence.MACHINES && !missing.isEmpty(); server++) {
            if (servers.test(server)) {
                missing.removeAll(site.writesInFiles(server, Ledger::isComplete));
            }
        }
        return missing;
    }

    /// Any other file may be torn, and the next start deletes it.
    private static boolean isComplete(String file) {
        return !file.startsWith(DataDirectory.UNFINISHED_PREFIX);
    }
}
