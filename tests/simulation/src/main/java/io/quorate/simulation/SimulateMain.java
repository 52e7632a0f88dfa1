package io.quorate.simulation;

import io.quorate.simulation.plan.PlanText;
import io.quorate.simulation.plan.StormGenerator;
import io.quorate.simulation.plan.StormOptions;
import io.quorate.simulation.recipe.RecipesCommand;
import io.quorate.simulation.report.Counters;
import io.quorate.simulation.report.Runs;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// `quorate simulate`: runs ensembles with random faults, one storm per seed, and checks them after every step.
@Command(
        name = "quorate simulate",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        subcommands = RecipesCommand.class,
        description = {
            "Runs whole ensembles with random faults in virtual time, and checks the invariants after every "
                    + "step. One such run is a storm. The same seed gives the same storm.",
            "Exit code 0: all storms passed. Exit code 1: an invariant failed; the seed and a short plan are printed."
        })
public final class SimulateMain implements Callable<Integer> {
    private static final int SHRINKING_RUNS = 600;

    @Option(names = "--seeds", paramLabel = "N", description = "Number of storms. Default: ${DEFAULT-VALUE}.")
    private long seeds = 100;

    @Option(
            names = "--seed",
            paramLabel = "S",
            description = "The first seed. Without --seeds, --txns or --minutes, runs only this seed.")
    private @Nullable Long firstSeed;

    @Option(
            names = "--servers",
            paramLabel = "N|A..B",
            description = "Ensemble size, 1 to 7, or a range of sizes to use in turn. Default: ${DEFAULT-VALUE}.")
    private String servers = "3..5";

    @Option(
            names = "--zookeepers",
            paramLabel = "N",
            description = "Replace N servers of each ensemble with a model of ZooKeeper. At least one Quorate remains.")
    private int zookeepers;

    @Option(
            names = "--faulty",
            description = "Let the ZooKeeper models violate the protocol. Only Quorate's servers are checked then.")
    private boolean faulty;

    @Option(
            names = "--operators",
            description = "Add, remove and move servers in every storm. Default: in a quarter of the storms.")
    private boolean operators;

    @Option(
            names = "--busy",
            paramLabel = "N",
            description = "Multiply the number of client requests by N. Default: ${DEFAULT-VALUE}.")
    private int busy = 1;

    @Option(
            names = "--narrow",
            description = "Use large znodes and a slow network, so that snapshots take longer than initLimit.")
    private boolean narrow;

    @Option(
            names = "--disasters",
            description =
                    "Let servers lose data and rejoin or recover in every storm. Default: in a quarter of the storms.")
    private boolean disasters;

    @Option(names = "--txns", paramLabel = "N", description = "Run until N txns are committed. Overrides --seeds.")
    private @Nullable Long txns;

    @Option(names = "--minutes", paramLabel = "M", description = "Run for M minutes. Overrides --seeds and --txns.")
    private @Nullable Double minutes;

    @Option(names = "--threads", paramLabel = "N", description = "Storms to run in parallel. Default: one per core.")
    private int threads = Runtime.getRuntime().availableProcessors();

    @Option(names = "--plan", paramLabel = "FILE", description = "Run the plan in FILE, as printed after a failure.")
    private @Nullable Path planFile;

    @Option(
            names = "--trace",
            description = "Print the last events of each server even if the storm passes. For --seed and --plan.")
    private boolean trace;

    @Option(names = "--no-shrink", negatable = true, description = "Print a failing plan without shortening it.")
    private boolean shrink = true;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    private final Runs<RunResult> statistics = new Runs<>();

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new SimulateMain()).execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        if (planFile != null) {
            return show(Simulation.run(PlanText.read(Files.readString(planFile)), trace));
        }
        boolean many =
                spec.commandLine().getParseResult().hasMatchedOption("--seeds") || minutes != null || txns != null;
        if (firstSeed != null && !many) {
            return show(Simulation.run(StormGenerator.of(firstSeed, sizes().getFirst(), options()), trace));
        }
        runStorms();
        print(statistics.table());
        print(statistics.stormSummary());
        RunResult failed = statistics.failed();
        if (failed == null) {
            print("All invariants held.");
            return 0;
        }
        return show(failed);
    }

    private List<Integer> sizes() {
        try {
            String[] ends = servers.split("\\.\\.", -1);
            int from = Integer.parseInt(ends[0]);
            int to = Integer.parseInt(ends[ends.length - 1]);
            if (ends.length <= 2 && from >= 1 && from <= to && to <= 7) {
                return IntStream.rangeClosed(from, to).boxed().toList();
            }
        } catch (NumberFormatException _) {
            // Reported below.
        }
        throw new ParameterException(
                spec.commandLine(),
                "--servers is '" + servers + "', expected a number from 1 to 7, or a range such as 3..5");
    }

    private StormOptions options() {
        try {
            return new StormOptions(zookeepers, faulty, operators, busy, narrow, disasters);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()));
        }
    }

    private void runStorms() throws InterruptedException {
        long first = firstSeed == null ? 1 : firstSeed;
        LongPredicate isWanted = seed -> minutes != null
                ? statistics.seconds() < 60 * minutes
                : txns != null ? statistics.count(Counters.COMMITTED_TXNS) < txns : seed - first < seeds;
        statistics.run(
                Simulation.storms(sizes(), options()),
                first,
                isWanted,
                threads,
                () -> print(statistics.stormSummary()));
    }

    private int show(RunResult outcome) {
        if (outcome.passed()) {
            statistics.add(outcome);
            if (trace) {
                print(outcome.trace());
            }
            print(statistics.table());
            print(statistics.stormSummary());
            return 0;
        }
        print("Seed " + outcome.plan().seed() + " with "
                + outcome.plan().setting().servers() + " servers fails: "
                + outcome.reason());
        RunResult shown = outcome;
        if (shrink) {
            print("Looking for a shorter plan that fails in the same way ...");
            shown = Shrinker.shrink(outcome, SHRINKING_RUNS);
        }
        print(shown.trace());
        print(PlanText.write(shown.plan()));
        print(shown.plan().actions().size() + " of " + outcome.plan().actions().size() + " actions reproduce: "
                + shown.reason());
        print("To reproduce: quorate simulate --seed " + outcome.plan().seed() + " --servers "
                + outcome.plan().setting().servers() + options().options()
                + ", or put the plan above into a file and use --plan.");
        return 1;
    }

    private void print(String text) {
        PrintWriter out = spec.commandLine().getOut();
        out.println(text);
        out.flush();
    }
}
