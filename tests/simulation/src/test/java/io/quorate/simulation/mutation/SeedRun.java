package io.quorate.simulation.mutation;

import io.quorate.simulation.RunResult;
import io.quorate.simulation.Simulation;
import io.quorate.simulation.plan.StormGenerator;
import io.quorate.simulation.plan.StormOptions;
import java.util.function.LongFunction;

/// Runs the storm of one seed inside a {@link MutantLoader}. Uses only JDK types in its interface, because both
/// class loaders share them.
public final class SeedRun implements LongFunction<String[]> {
    private final StormOptions options;

    /// @param operators whether every storm has reconfigurations
    /// @param zooKeepers whether one server is a ZooKeeper model
    /// @param disasters whether servers lose data in every storm
    public SeedRun(boolean operators, boolean zooKeepers, boolean disasters) {
        options = new StormOptions(zooKeepers ? 1 : 0, false, operators, 1, false, disasters);
    }

    /// Odd seeds have three servers, even ones five.
    static int serversOf(long seed) {
        return seed % 2 == 0 ? 5 : 3;
    }

    /// @return an empty array if the run passed; otherwise the kind of failure and its description
    @Override
    public String[] apply(long seed) {
        RunResult outcome = Simulation.run(StormGenerator.of(seed, serversOf(seed), options));
        return outcome.passed()
                ? new String[0]
                : new String[] {outcome.failureKind(), String.valueOf(outcome.failure())};
    }
}
