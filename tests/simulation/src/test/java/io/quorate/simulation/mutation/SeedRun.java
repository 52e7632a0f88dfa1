package io.quorate.simulation.mutation;

import io.quorate.simulation.Outcome;
import io.quorate.simulation.Simulation;
import io.quorate.simulation.plan.Climate;
import io.quorate.simulation.plan.Storm;
import java.util.function.LongFunction;

/// One storm, from its seed: what is called inside a {@link MutantLoader}, so it speaks in classes that
/// both sides have.
public final class SeedRun implements LongFunction<String[]> {
    private final Climate climate;

    /// @param operators whether somebody changes the ensemble in every storm
    /// @param zooKeepers whether one server is of another make
    public SeedRun(boolean operators, boolean zooKeepers) {
        climate = new Climate(zooKeepers ? 1 : 0, false, operators, 1, false);
    }

    /// Odd seeds have three servers, even ones five.
    static int serversOf(long seed) {
        return seed % 2 == 0 ? 5 : 3;
    }

    /// @return nothing if all went well, else the verdict and the failure in words
    @Override
    public String[] apply(long seed) {
        Outcome outcome = Simulation.run(Storm.of(seed, serversOf(seed), climate));
        return outcome.passed() ? new String[0] : new String[] {outcome.verdict(), String.valueOf(outcome.failure())};
    }
}
