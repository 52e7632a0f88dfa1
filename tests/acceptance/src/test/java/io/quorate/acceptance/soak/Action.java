package io.quorate.acceptance.soak;

import io.quorate.acceptance.harness.Fault;
import io.quorate.acceptance.harness.Fault.Stops;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/// What a step does. {@link Steps} carries it out.
sealed interface Action {
    String name();

    /// Whose processes the action may end. An action that stops all belongs to the opening.
    Stops stops();

    record Injection(Fault fault) implements Action {
        @Override
        public String name() {
            return fault.name();
        }

        @Override
        public Stops stops() {
            return fault.stops();
        }
    }

    /// Work that takes more than one fault. Spare servers do not count as stopped.
    enum Operation implements Action {
        UPGRADE(Stops.ALL),
        ENSEMBLE_RESTORE(Stops.ALL),
        SESSION_EXPIRY(Stops.NONE),
        DAMAGED_FILE(Stops.TARGET),
        FIVE_SERVERS(Stops.TARGET),
        OBSERVER(Stops.NONE),
        BACKUP(Stops.NONE),
        SNAPSHOT_RESTORE(Stops.NONE);

        private final Stops stops;

        Operation(Stops stops) {
            this.stops = stops;
        }

        @Override
        public Stops stops() {
            return stops;
        }
    }

    /// The upgrade, the faults, and the other operations.
    static List<Action> all() {
        var all = new ArrayList<Action>(List.of(Operation.values()));
        // Each step begins with a handover, and a split of three servers is a partition.
        Set<Fault> faults = EnumSet.complementOf(EnumSet.of(Fault.HANDOVER, Fault.SPLIT));
        all.addAll(1, faults.stream().map(Injection::new).toList());
        return all;
    }
}
