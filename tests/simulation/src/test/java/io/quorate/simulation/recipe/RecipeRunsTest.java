package io.quorate.simulation.recipe;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulation.NotQuick;
import io.quorate.simulation.SimulateMain;
import io.quorate.simulation.report.Runs;
import io.quorate.simulation.report.SeedSearch;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/// Runs the recipes with faults, and asserts that the runs reach the situations that the checks are made for.
final class RecipeRunsTest {
    private final StringWriter out = new StringWriter();

    private final SeedSearch<RecipeRun> seeds = new SeedSearch<>(RecipeRun::of, RecipeRun::failureReport);

    @Test
    @NotQuick
    void recipesKeepTheirPromises() throws InterruptedException {
        assertThat(seeds.pass(1, 5).size()).isEqualTo(5);
    }

    @Test
    @Tag("long")
    void recipesKeepTheirPromisesInEverySituation() throws InterruptedException {
        Runs<RecipeRun> runs = seeds.pass(1, 10_000);

        assertThat(Situation.values())
                .filteredOn(situation -> runs.count(situation.text()) < 20)
                .isEmpty();
        assertThat(Fault.values())
                .filteredOn(fault -> runs.count(fault.text()) < 100)
                .isEmpty();
    }

    @Test
    void theCommandRepeatsASeedExactly() {
        RecipeRun run = RecipeRun.of(3);

        assertThat(simulate("recipes", "--seed", "3", "--trace")).isZero();

        assertThat(out.toString()).startsWith(run.trace(Integer.MAX_VALUE)).contains(" HOLDS ", "All checks passed.");
    }

    @Test
    void theCommandRejectsOptionsThatItWouldIgnore() {
        assertThat(simulate("--seeds", "5", "recipes")).isEqualTo(2);
        assertThat(simulate("recipes", "--trace")).isEqualTo(2);
        assertThat(simulate("recipes", "--seeds", "0")).isEqualTo(2);

        assertThat(out.toString()).contains("put them after it", "add --seed", "--seeds is 0, expected 1 or more");
    }

    private int simulate(String... arguments) {
        PrintWriter writer = new PrintWriter(out, true);
        return new CommandLine(new SimulateMain()).setOut(writer).setErr(writer).execute(arguments);
    }
}
