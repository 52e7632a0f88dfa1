package io.quorate.benchmark;

import io.quorate.benchmark.BenchmarkMain.InvalidOption;
import io.quorate.benchmark.ensemble.ServerProcesses;
import io.quorate.benchmark.survey.Feature;
import io.quorate.benchmark.survey.Finding;
import io.quorate.benchmark.survey.Product;
import io.quorate.benchmark.survey.Survey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `quorate bench survey`, with the exit codes of {@link BenchmarkMain}.
@Command(
        name = "survey",
        mixinStandardHelpOptions = true,
        usageHelpAutoWidth = true,
        sortOptions = false,
        description = "Briefly measures the cost of every operation, watch, four-letter word, HTTP route, recipe and"
                + " command, beside ZooKeeper or Curator.")
final class SurveyCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--only",
            paramLabel = "PREFIX",
            split = ",",
            description = "Measures only the features whose names begin with these prefixes (see --list).")
    private List<String> only = List.of("");

    @Option(names = "--list", description = "Lists the features with their sizes, and exits.")
    private boolean list;

    @Option(names = "--seed", paramLabel = "N", description = "Determines the sizes (default: a random number).")
    private long seed = ThreadLocalRandom.current().nextInt(1_000_000);

    @Option(
            names = "--millis",
            paramLabel = "N",
            description = "Milliseconds of measurement per feature, size and product, 1 to 60000 (default: 200). The"
                    + " warm-up before it is up to three times as long.")
    private int millis = 200;

    @Option(
            names = "--warmup",
            paramLabel = "N",
            description = "Seconds of warm-up for a new server, at least; 0 to 600 (default: 2).")
    private int warmUpSeconds = 2;

    @Option(
            names = "--in-flight",
            paramLabel = "N",
            description = "Requests that a session sends before it reads their replies, 1 to 100 (default: 20).")
    private int inFlight = 20;

    @Option(
            names = "--zookeeper-bin",
            paramLabel = "DIR",
            description = "The directory of ZooKeeper's scripts (default: none; their main classes run directly).")
    private @Nullable Path scripts;

    @Override
    public Integer call() throws IOException {
        var bench = (BenchmarkMain) spec.parent().userObject();
        try {
            List<Feature> features = chosen();
            if (list) {
                System.out.println("Seed " + seed);
                features.forEach(feature -> System.out.printf("%-40s %s%n", feature.name(), feature.sizes(seed)));
                return ExitCode.OK;
            }
            BenchmarkMain.checkRange("--millis", millis, 1, 60_000);
            BenchmarkMain.checkRange("--warmup", warmUpSeconds, 0, 600);
            BenchmarkMain.checkRange("--in-flight", inFlight, 1, 100);
            bench.checkPorts();
            if (scripts != null && !Files.isExecutable(scripts.resolve("zkServer.sh"))) {
                throw new InvalidOption("--zookeeper-bin: " + scripts + " has no executable zkServer.sh.");
            }
            return run(bench, features) ? ExitCode.OK : ExitCode.SOFTWARE;
        } catch (InvalidOption e) {
            System.err.println(e.getMessage());
            return ExitCode.USAGE;
        }
    }

    private List<Feature> chosen() throws InvalidOption {
        for (String prefix : only) {
            if (Survey.FEATURES.stream().noneMatch(feature -> feature.name().startsWith(prefix))) {
                throw new InvalidOption("No feature begins with '" + prefix + "'; see --list.");
            }
        }
        return Survey.FEATURES.stream()
                .filter(feature -> only.stream().anyMatch(feature.name()::startsWith))
                .toList();
    }

    private boolean run(BenchmarkMain bench, List<Feature> features) throws IOException {
        String started = DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss")
                .withZone(ZoneOffset.UTC)
                .format(Instant.now());
        String options = "--seed %d --millis %d --warmup %d --in-flight %d%s"
                .formatted(seed, millis, warmUpSeconds, inFlight, scripts == null ? "" : " --zookeeper-bin " + scripts);
        System.err.println("Measuring " + features.size() + " features with " + options);
        try (ServerProcesses processes = bench.newProcesses()) {
            RunConditions conditions = bench.conditions(options);
            var survey = new Survey(
                    new Product.Quorate(bench.ownBuild()),
                    new Product.ZooKeeper(bench.apacheLibraries.toAbsolutePath().resolve("complete"), scripts),
                    new Survey.Options(seed, Duration.ofMillis(millis), Duration.ofSeconds(warmUpSeconds), inFlight),
                    processes);
            List<Finding> findings = survey.run(features, finding -> System.err.println(SurveyPage.progress(finding)));
            var page = new SurveyPage(conditions.withVersions(survey.versions()), findings);
            System.out.println("\n" + page.text());
            Path file = Files.createDirectories(bench.results).resolve("survey-" + started + ".md");
            System.out.println("Report: " + Files.writeString(file, page.markdown()));
            return !processes.closed() && findings.stream().noneMatch(Finding.Failed.class::isInstance);
        }
    }
}
