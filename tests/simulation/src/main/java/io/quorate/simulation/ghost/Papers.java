package io.quorate.simulation.ghost;

import io.quorate.simulation.report.Violation;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.ArrayList;
import java.util.List;

/// Tracks a server's configurations, and which of them its files may contain after a crash. I-CONFIG-FILE.
///
/// Saving a configuration produces no result event. It shares one queue with all other storage commands, so it
/// is durable once a later command has completed.
final class Papers {
    private final Subject server;

    /// The configurations that may be on disk, from the last durable one to the last requested one.
    private final List<Configurations> written = new ArrayList<>();

    /// For each entry of `written`, how many storage commands must still complete before it is durable.
    private final List<Integer> awaited = new ArrayList<>();

    private boolean known;
    private boolean isNew;

    Papers(Subject server, EnsembleConfig first) {
        this.server = server;
        set(Configurations.of(first));
        known = false;
    }

    /// The configurations that the server uses.
    Configurations now() {
        return written.getLast();
    }

    private void set(Configurations only) {
        written.clear();
        awaited.clear();
        written.add(only);
        awaited.add(0);
    }

    /// Called when the disk was damaged, or an operator has replaced the files.
    void lost() {
        known = false;
    }

    void stepBegins() {
        isNew = false;
    }

    /// Whether the configurations changed in the current step.
    boolean isNew() {
        return isNew;
    }

    /// @param ordersBefore the number of pending storage commands
    void ordered(Configurations configurations, int ordersBefore) {
        isNew = true;
        written.add(configurations);
        awaited.add(ordersBefore + 1);
    }

    /// Called when storage commands have completed.
    void durable(int ordersDone) {
        for (int i = 0; i < awaited.size(); i++) {
            awaited.set(i, awaited.get(i) - ordersDone);
        }
        while (awaited.size() > 1 && awaited.get(1) <= 0) {
            awaited.removeFirst();
            written.removeFirst();
        }
    }

    /// Checks the configurations that a starting server has read.
    void found(Configurations found, long newestInHistory) {
        if (known) {
            check(found);
            if (newestInHistory > found.lastSeen().version() && found.lastSeen().version() > 0) {
                throw new Violation(
                        "I-CONFIG-FILE",
                        "the history of server %s has configuration %s, but the newest in its files is %s",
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
                    "the files of server %s contain %s and %s, but it has written %s",
                    server,
                    found.current().text(),
                    found.lastSeen().text(),
                    written);
        }
    }

    /// The version never decreases while the server runs.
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
