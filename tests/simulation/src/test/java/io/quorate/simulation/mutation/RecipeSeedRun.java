package io.quorate.simulation.mutation;

import io.quorate.simulation.recipe.RecipeRun;
import java.util.function.LongFunction;

/// Like {@link SeedRun}, for a run of the recipes.
public final class RecipeSeedRun implements LongFunction<String[]> {
    @Override
    public String[] apply(long seed) {
        RecipeRun run = RecipeRun.of(seed);
        return run.failure() == null ? new String[0] : new String[] {run.failureKind(), String.valueOf(run.failure())};
    }
}
