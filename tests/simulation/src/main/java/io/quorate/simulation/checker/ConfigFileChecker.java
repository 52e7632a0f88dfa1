package io.quorate.simulation.checker;

import io.quorate.simulation.report.Guarantee;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.ArrayList;
import java.util.List;

/// Tracks a server's configurations, and which of them its files may contain after a crash. I-CONFIG-FILE.
///
/// Saving a configuration produces no result event. It shares one queue with all other storage commands, so it
/// is durable once a later command has completed.
final class ConfigFileChecker {
    private final TrackedServer server;

    /// The configurations that may be on disk, from the last durable one to the last requested one.
    private final List<Configurations> written = new ArrayList<>();

    /// For each entry of `written`, how many storage commands must still complete before it is durable.
    private final List<Integer> commandsUntilDurable = new ArrayList<>();

    private boolean known;
    private boolean changed;

    ConfigFileChecker(TrackedServer server, EnsembleConfig first) {
        this.server = server;
        set(Configurations.of(first));
        known = false;
    }

    /// The configurations that the server uses.
    Configurations current() {
        return written.getLast();
    }

    private void set(Configurations only) {
        written.clear();
        commandsUntilDurable.clear();
        written.add(only);
        commandsUntilDurable.add(0);
    }

    /// Called when the disk was damaged, or an operator has replaced the files.
    void lost() {
        known = false;
    }

    void stepBegins() {
        changed = false;
    }

    /// Whether the configurations changed in the current step.
    boolean changedInThisStep() {
        return changed;
    }

    /// @param pendingCommands the number of pending storage commands
    void onSaveRequested(Configurations configurations, int pendingCommands) {
        changed = true;
        written.add(configurations);
        commandsUntilDurable.add(pendingCommands + 1);
    }

    /// Called when storage commands have completed.
    void durable(int completedCommands) {
        commandsUntilDurable.replaceAll(commands -> commands - completedCommands);
        while (commandsUntilDurable.size() > 1 && commandsUntilDurable.get(1) <= 0) {
            commandsUntilDurable.removeFirst();
            written.removeFirst();
        }
    }

    /// Checks the configurations that a starting server has read.
    void checkRecovered(Configurations found, long newestInHistory) {
        if (known) {
            check(found);
            if (newestInHistory > found.lastSeen().version() && found.lastSeen().version() > 0) {
                throw Guarantee.I_CONFIG_FILE.violation(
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
            throw Guarantee.I_CONFIG_FILE.violation(
                    "the files of server %s contain %s and %s, but it has written %s",
                    server, found.current().text(), found.lastSeen().text(), written);
        }
    }

    /// The version never decreases while the server runs.
    void checkVersionIncreases(Configurations next) {
        if (next.current().version() < current().current().version()) {
            throw Guarantee.I_CONFIG_CHAIN.violation(
                    "server %s goes from configuration %s back to %s",
                    server,
                    Long.toHexString(current().current().version()),
                    Long.toHexString(next.current().version()));
        }
    }
}
