package io.quorate.simulation.mutation;

import io.quorate.simulation.Simulation;
import io.quorate.simulation.plan.StormGenerator;
import io.quorate.simulation.plan.StormOptions;
import io.quorate.simulation.recipe.RecipeRun;
import io.quorate.simulation.report.Run;
import io.quorate.simulation.supervisor.SupervisorRun;
import java.util.Set;
import java.util.function.LongFunction;

/// Runs one seed inside a {@link MutantLoader}. Uses only JDK types in its interface, because both class loaders share
/// them.
///
/// @param needs see {@link Mutation#needs}
public record SeedRun(Set<String> needs) implements LongFunction<String[]> {
    /// @return an empty array if the run passed; otherwise the kind of failure and its description
    @Override
    public String[] apply(long seed) {
        Run run = needs.contains("recipes")
                ? RecipeRun.of(seed)
                : needs.contains("supervisor") ? SupervisorRun.of(seed) : storm(seed);
        return run.passed() ? new String[0] : new String[] {run.failureKind(), String.valueOf(run.failure())};
    }

    /// Odd seeds have three servers, even ones five.
    private Run storm(long seed) {
        int zooKeepers = needs.contains("ZooKeepers") ? 1 : 0;
        var options =
                new StormOptions(zooKeepers, false, needs.contains("operators"), 1, false, needs.contains("disasters"));
        return Simulation.run(StormGenerator.of(seed, seed % 2 == 0 ? 5 : 3, options));
    }
}
