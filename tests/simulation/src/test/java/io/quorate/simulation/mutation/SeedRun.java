package io.quorate.simulation.mutation;

import io.quorate.simulation.Simulation;
import io.quorate.simulation.operator.Sequence;
import io.quorate.simulation.plan.StormGenerator;
import io.quorate.simulation.plan.StormOptions;
import io.quorate.simulation.recipe.RecipeRun;
import io.quorate.simulation.report.Run;
import io.quorate.simulation.scenario.SequenceRun;
import io.quorate.simulation.supervisor.SupervisorRun;
import java.util.Set;
import java.util.function.LongFunction;

/// Runs one seed of the kind that a mutation needs.
///
/// @param needs see {@link Mutation#needs}
public record SeedRun(Set<String> needs) implements LongFunction<Run> {
    @Override
    public Run apply(long seed) {
        if (needs.contains("sequences")) {
            return SequenceRun.of(Sequence.of(seed));
        }
        return needs.contains("recipes")
                ? RecipeRun.of(seed)
                : needs.contains("supervisor") ? SupervisorRun.of(seed) : storm(seed);
    }

    /// Odd seeds have three servers, even ones five.
    private Run storm(long seed) {
        int zooKeepers = needs.contains("ZooKeepers") ? 1 : 0;
        var options =
                new StormOptions(zooKeepers, false, needs.contains("operators"), 1, false, needs.contains("disasters"));
        return Simulation.run(StormGenerator.of(seed, seed % 2 == 0 ? 5 : 3, options));
    }
}
