package io.quorate.simulation.ghost;

import io.quorate.simulation.Violation;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.ArrayList;
import java.util.List;

/// The configurations of one server: what it goes by, and what its disk may say of that. I-CONFIG-FILE.
///
/// They are written in one queue with everything else, and not answered: what is ordered later is durable later.
final class Papers {
    private final Subject server;

    /// What the disk may say: first what is durable for sure, last what was ordered last.
    private final List<Configurations> written = new ArrayList<>();

    /// How many answers of the disk are to come before what was ordered is durable, for each of `written`.
    private final List<Integer> awaited = new ArrayList<>();

    private boolean known;
    private boolean isNew;

    Papers(Subject server, EnsembleConfig first) {
        this.server = server;
        set(Configurations.of(first));
        known = false;
    }

    /// What it goes by.
    Configurations now() {
        return written.getLast();
    }

    private void set(Configurations only) {
        written.clear();
        awaited.clear();
        written.add(only);
        awaited.add(0);
    }

    /// The disk is gone, or an operator has written something else.
    void lost() {
        known = false;
    }

    void stepBegins() {
        isNew = false;
    }

    /// Whether it goes by others since this step.
    boolean isNew() {
        return isNew;
    }

    /// @param ordersBefore what is on its way to the disk
    void ordered(Configurations configurations, int ordersBefore) {
        isNew = true;
        written.add(configurations);
        awaited.add(ordersBefore + 1);
    }

    /// So many more orders have been carried out.
    void durable(int ordersDone) {
        for (int i = 0; i < awaited.size(); i++) {
            awaited.set(i, awaited.get(i) - ordersDone);
        }
        while (awaited.size() > 1 && awaited.get(1) <= 0) {
            awaited.removeFirst();
            written.removeFirst();
        }
    }

    /// A start has read them.
    void found(Configurations found, long newestInHistory) {
        if (known) {
            check(found);
            if (newestInHistory > found.lastSeen().version() && found.lastSeen().version() > 0) {
                throw new Violation(
                        "I-CONFIG-FILE",
                        "the history of server %s has configuration %s, but its files know only %s",
                        server,
                        Long.toHexString(newestInHistory),
                        Long.toHexString(found.lastSeen().version()));
            }
        }
        set(found);
        known = true;
    }

    private void check(Configurations found) {
        long durable = written.getFirst().current().version();
        boolean current = written.stream().anyMatch(one -> one.current().equals(found.current()));
        boolean lastSeen = found.lastSeen().equals(found.current())
                || written.stream().anyMatch(one -> one.lastSeen().equals(found.lastSeen()));
        if (found.current().version() < durable || !current || !lastSeen) {
            throw new Violation(
                    "I-CONFIG-FILE",
                    "the files of server %s say %s and %s, but it has written %s",
                    server,
                    found.current().text(),
                    found.lastSeen().text(),
                    written);
        }
    }

    /// The version never goes back while the server runs.
    void checkForward(Configurations next) {
        if (next.current().version() < now().current().version()) {
            throw new Violation(
                    "I-CONFIG-CHAIN",
                    "server %s goes from configuration %s back to %s",
                    server,
                    Long.toHexString(now().current().version()),
                    Long.toHexString(next.current().version()));
        }
    }
}
