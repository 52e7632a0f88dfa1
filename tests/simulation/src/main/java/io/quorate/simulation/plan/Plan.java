package io.quorate.simulation.plan;

import io.quorate.simulation.world.EnsembleSettings;
import java.util.List;

/// The complete input of a run.
///
/// @param seed the seed for all remaining randomness, such as delays and the data lost in a crash
/// @param clients the number of clients
/// @param calmAtMillis when all faults end and the quiet period begins
/// @param actions sorted by time
public record Plan(long seed, EnsembleSettings setting, int clients, long calmAtMillis, List<Action> actions) {
    public Plan {
        actions = List.copyOf(actions);
    }

    public Plan withActions(List<Action> others) {
        return new Plan(seed, setting, clients, calmAtMillis, others);
    }
}
