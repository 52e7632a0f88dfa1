package io.quorate.simulation.recipe;

import io.quorate.simulation.report.Runs;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// `quorate simulate recipes`.
@Command(
        name = "recipes",
        sortOptions = false,
        description = {
            "Runs the client's locks, elections and registry against three servers with random faults, and checks "
                    + "them after every step. The same seed gives the same run.",
            "Exit code 0: all runs passed. Exit code 1: a check failed; the seed and the last events are printed."
        })
public final class RecipesCommand implements Callable<Integer> {
    private static final long DEFAULT_SEEDS = 1000;

    @Option(names = "--seeds", paramLabel = "N", description = "Number of runs. Default: " + DEFAULT_SEEDS + ".")
    private @Nullable Long seeds;

    @Option(names = "--seed", paramLabel = "S", description = "The first seed. Without --seeds, runs only this seed.")
    private @Nullable Long firstSeed;

    @Option(names = "--threads", paramLabel = "N", description = "Runs in parallel. Default: one per core.")
    private int threads = Runtime.getRuntime().availableProcessors();

    @Option(names = "--trace", description = "Print all events of the run. Needs --seed, without --seeds.")
    private boolean trace;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help message and exit.")
    @SuppressWarnings("UnusedVariable") // read by picocli
    private boolean help;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() throws InterruptedException {
        long count = seeds != null ? seeds : firstSeed != null ? 1 : DEFAULT_SEEDS;
        long first = firstSeed == null ? 1 : firstSeed;
        require(count > 0, "--seeds is " + count + ", expected 1 or more");
        require(threads > 0, "--threads is " + threads + ", expected 1 or more");
        require(!trace || count == 1, "--trace shows one run: add --seed, and leave out --seeds");
        require(
                spec.parent() == null
                        || spec.parent()
                                .commandLine()
                                .getParseResult()
                                .matchedOptions()
                                .isEmpty(),
                "options before 'recipes' apply only to storms: put them after it");
        if (trace) {
            RecipeRun run = RecipeRun.of(first);
            print(run.trace(Integer.MAX_VALUE));
            print(run.failure() == null ? "All checks passed." : "Seed " + first + " fails: " + run.failure());
            return run.failure() == null ? 0 : 1;
        }
        Runs<RecipeRun> runs = new Runs<>();
        runs.run(RecipeRun::of, first, seed -> seed - first < count, threads, () -> print(runs.summary()));
        print(runs.table());
        print(runs.summary());
        RecipeRun failed = runs.failed();
        print(failed == null ? "All checks passed." : failed.failureReport());
        return failed == null ? 0 : 1;
    }

    private void require(boolean condition, String message) {
        if (!condition) {
            throw new ParameterException(spec.commandLine(), message);
        }
    }

    private void print(String text) {
        PrintWriter out = spec.commandLine().getOut();
        out.println(text);
        out.flush();
    }
}
