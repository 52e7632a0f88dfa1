package io.quorate.benchmark;

import io.quorate.benchmark.ensemble.Installation;
import io.quorate.benchmark.ensemble.ServerProcesses;
import io.quorate.benchmark.ensemble.ServerUnderTest;
import io.quorate.benchmark.workload.Deployment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/// `quorate bench`. Exit codes: 0, all replies were correct; 1, a reply was wrong or the run failed; 2, invalid
/// options.
@Command(
        name = "quorate bench",
        mixinStandardHelpOptions = true,
        usageHelpAutoWidth = true,
        sortOptions = false,
        subcommands = SurveyCommand.class,
        description =
                "Runs the same workloads on Quorate and on other servers, on this machine, and compares the results.",
        footer = {
            "",
            "To compare two builds of Quorate in about a minute:",
            "  ./quorate bench --against ../other-checkout --only get-50x20,set-50x20"
        })
public final class BenchmarkMain implements Callable<Integer> {
    private static final int MIN_PORTS = 100;

    @Option(
            names = "--only",
            paramLabel = "NAME",
            split = ",",
            description = "Runs only the workloads with these names or name prefixes (see --list).")
    private List<String> only = List.of();

    @Option(
            names = "--all",
            description = "Runs all workloads, which takes hours. Without --all and --only, the default run"
                    + " measures the figures of docs/performance.md in over an hour.")
    private boolean all;

    @Option(names = "--list", description = "Lists the workloads and exits.")
    private boolean list;

    /// The `run` script reads this option too: it builds each checkout and passes it with `--build`.
    @Option(
            names = "--against",
            paramLabel = "SERVER",
            split = ",",
            description = "The servers to compare with: apache, floor (a minimal server that only replies), etcd (for"
                    + " the workloads that it can run), or a directory with another checkout or an unpacked distribution"
                    + " of Quorate (default: apache,floor,etcd).")
    private List<String> against = List.of("apache", "floor", "etcd");

    @Option(names = "--etcd", paramLabel = "FILE", description = "The etcd program (default: etcd on the PATH).")
    private @Nullable Path etcdProgram;

    @Option(
            names = "--with",
            paramLabel = "KEY=VALUE",
            description = "Also measures Quorate and ZooKeeper with these comma-separated settings, to show their"
                    + " cost. Example: audit.enable=true. Can be repeated. The key of a port without a value gets a"
                    + " free port; with secureClientPort, the clients use TLS.")
    private List<String> variants = new ArrayList<>();

    @Option(
            names = "--costs",
            description = "Measures the cost of the audit log, TLS and metrics, on the workloads that they affect.")
    private boolean costs;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            description = "Seconds per measurement, 1 to 600 (default: 2; in the default run, 1 or 2).")
    private @Nullable Integer seconds;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "Measurements per workload, 1 to 50 (default: 5; in the default run, 3 or 5).")
    private @Nullable Integer rounds;

    @Option(
            names = "--warmup",
            paramLabel = "N",
            description =
                    "Seconds of warm-up before each workload, 1 to 60 (default: 8; in the default run, by workload).")
    private @Nullable Integer warmUpSeconds;

    @Option(names = "--threads", paramLabel = "N", description = "Load generator threads, 1 to 64 (default: 1).")
    private int threads = 1;

    @Option(
            names = "--data",
            scope = ScopeType.INHERIT,
            paramLabel = "DIR",
            description = "Directory for the servers' data, which is removed at the end"
                    + " (default: tests/benchmark/target/data).")
    private Path data = Path.of("tests/benchmark/target/data");

    /// The default is below the ephemeral ports, so that an outgoing connection cannot take a reserved port.
    @Option(
            names = "--ports",
            scope = ScopeType.INHERIT,
            paramLabel = "FIRST-LAST",
            split = "-",
            description = "Port range for the servers, with at least 100 ports" + " (default: 20000-29999).")
    private List<Integer> ports = List.of(20_000, 29_999);

    @Option(
            names = "--results",
            scope = ScopeType.INHERIT,
            paramLabel = "DIR",
            description = "Directory for the result file (default: tests/benchmark/target/results).")
    Path results = Path.of("tests/benchmark/target/results");

    @Option(
            names = "--page",
            paramLabel = "DIR",
            description = "Directory for performance.md, performance-all.md and a chart (default: page, beside the"
                    + " JSON file).")
    private @Nullable Path page;

    @Option(
            names = "--earlier",
            paramLabel = "FILE",
            description = "Also shows the ratios from this earlier JSON file in performance-all.md.")
    private @Nullable Path earlier;

    @Option(
            names = "--from",
            paramLabel = "FILE",
            split = ",",
            description = "Writes the pages from these JSON files, without measuring. If a workload is in several"
                    + " files, the last file wins.")
    private List<Path> from = List.of();

    @Option(
            names = "--publish",
            description = "Writes the figures of the JSON files in " + Manual.RESULTS + " into the manual and the"
                    + " READMEs, without measuring.")
    private boolean publish;

    @Option(names = "--root", hidden = true, description = "The checkout.")
    private Path root = Path.of("");

    @Option(names = "--build", arity = "3", hidden = true, description = "A build: its name, its checkout, its jars.")
    private List<String> builds = new ArrayList<>();

    @Option(names = "--apache", hidden = true, description = "The jars of Apache's server.")
    Path apacheLibraries = Path.of("");

    public static void main(String[] arguments) {
        var command = new CommandLine(new BenchmarkMain())
                // The user's options override those of the script, which come first.
                .setOverwrittenOptionsAllowed(true);
        System.exit(command.execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        if (costs) {
            variants.addAll(Variants.OPERATIONAL_FEATURES);
            only = only.isEmpty() ? Variants.AFFECTED_WORKLOADS : only;
        }
        try {
            List<Step> chosen = chosen();
            if (list) {
                chosen.forEach(step -> System.out.printf(
                        "%-34s %s%n", step.name(), step.workload().description()));
                return CommandLine.ExitCode.OK;
            }
            if (publish) {
                return publish();
            }
            RunResult other = earlier == null ? null : read("--earlier", earlier);
            if (!from.isEmpty()) {
                return writePagesFromFiles(other);
            }
            checkPorts();
            List<Step> steps = paced(chosen);
            return run(steps, etcd(steps), other) ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
        } catch (InvalidOption e) {
            System.err.println(e.getMessage());
            return CommandLine.ExitCode.USAGE;
        }
    }

    private List<Step> chosen() throws InvalidOption {
        if (only.isEmpty()) {
            return Steps.ALL;
        }
        if (all) {
            throw new InvalidOption("--all contradicts --only; use one of them.");
        }
        var chosen = new HashSet<Step>();
        for (String name : only) {
            if (Steps.matching(name).isEmpty()) {
                throw new InvalidOption("No workload is called '" + name + "'; see --list.");
            }
            chosen.addAll(Steps.matching(name));
        }
        // Keeps the order of the full list, in which workloads that share servers are adjacent.
        return Steps.ALL.stream().filter(chosen::contains).toList();
    }

    private boolean isDefaultRun() {
        return !all && only.isEmpty();
    }

    private List<Step> paced(List<Step> chosen) throws InvalidOption {
        checkRange("--seconds", seconds, 1, 600);
        checkRange("--rounds", rounds, 1, 50);
        checkRange("--warmup", warmUpSeconds, 1, 60);
        checkRange("--threads", threads, 1, 64);
        var pace = new Pace(rounds, seconds, warmUpSeconds);
        return isDefaultRun() ? pace.defaultRun() : pace.steps(chosen);
    }

    /// For the conditions of the run.
    private String pace() {
        var pace = new Pace(rounds, seconds, warmUpSeconds);
        return isDefaultRun()
                ? "the default run's steps" + pace.options()
                : pace.withDefaults().options().strip();
    }

    static final class InvalidOption extends Exception {

        InvalidOption(String message) {
            super(message);
        }
    }

    static void checkRange(String option, @Nullable Integer value, int min, int max) throws InvalidOption {
        if (value != null && (value < min || value > max)) {
            throw new InvalidOption(option + " is " + value + "; expected " + min + " to " + max + ".");
        }
    }

    void checkPorts() throws InvalidOption {
        boolean ok = ports.size() == 2
                && ports.getFirst() > 0
                && ports.getLast() < 1 << 16
                && ports.getLast() - ports.getFirst() + 1 >= MIN_PORTS;
        if (!ok) {
            throw new InvalidOption("--ports is "
                    + ports.stream().map(String::valueOf).collect(Collectors.joining("-"))
                    + "; expected a range of at least " + MIN_PORTS + " ports, such as 20000-29999.");
        }
    }

    /// Empty if etcd is not wanted or not installed.
    private Optional<ServerUnderTest.Etcd> etcd(List<Step> steps) throws InvalidOption {
        if (etcdProgram != null && !(Files.isRegularFile(etcdProgram) && Files.isExecutable(etcdProgram))) {
            throw new InvalidOption(
                    "--etcd: " + etcdProgram + " is not a program; expected a file such as /usr/bin/etcd.");
        }
        var anyEtcd = new ServerUnderTest.Etcd(Path.of(ServerUnderTest.Etcd.NAME));
        // etcd has none of the settings of a variant.
        if (!against.contains(ServerUnderTest.Etcd.NAME)
                || !variants.isEmpty()
                || steps.stream().map(Step::workload).noneMatch(workload -> workload.supports(anyEtcd))) {
            return Optional.empty();
        }
        Optional<ServerUnderTest.Etcd> found = etcdProgram == null
                ? ServerUnderTest.Etcd.find(System.getenv().getOrDefault("PATH", ""))
                : Optional.of(new ServerUnderTest.Etcd(etcdProgram.toAbsolutePath()));
        if (found.isEmpty()) {
            System.err.println("""
                    etcd is not on the PATH, so this run leaves it out. To include it, do one of these:
                      apt-get install etcd-server
                      micromamba create -p DIR -c conda-forge etcd, and pass --etcd DIR/bin/etcd""");
        }
        return found;
    }

    private static RunResult read(String option, Path file) throws InvalidOption {
        if (!Files.isRegularFile(file)) {
            throw new InvalidOption(option + ": there is no file " + file + ".");
        }
        try {
            return ResultFile.read(file);
        } catch (IOException e) {
            throw new InvalidOption(option + ": " + e.getMessage());
        }
    }

    private int writePagesFromFiles(@Nullable RunResult other) throws InvalidOption, IOException {
        var runs = new ArrayList<RunResult>();
        for (Path file : from) {
            runs.add(read("--from", file));
        }
        System.out.println(Page.write(pages(), runs, other));
        return CommandLine.ExitCode.OK;
    }

    private int publish() throws InvalidOption {
        try {
            new Manual(root).write();
            return CommandLine.ExitCode.OK;
        } catch (IOException e) {
            throw new InvalidOption("--publish: " + e.getMessage());
        }
    }

    private Path pages() {
        return page == null ? results.resolve("page") : page;
    }

    ServerProcesses newProcesses() throws IOException {
        Path directory = data.toAbsolutePath()
                .resolve("benchmark-" + ProcessHandle.current().pid());
        var processes = new ServerProcesses(directory, ports.getFirst(), ports.getLast());
        // Ctrl-C exits without closing the caller's resources.
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(processes::close));
        return processes;
    }

    RunConditions conditions(String pace) throws IOException {
        return RunConditions.now(data, ServerUnderTest.userOptions(), pace);
    }

    private boolean run(List<Step> steps, Optional<ServerUnderTest.Etcd> etcd, @Nullable RunResult other)
            throws IOException {
        try (ServerProcesses processes = newProcesses()) {
            RunConditions conditions = conditions(pace());
            String started = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
            List<Deployment> deployments = Stream.concat(plain(processes).stream(), etcd.stream())
                    .flatMap(candidate -> Stream.concat(
                            Stream.of(candidate),
                            variants.stream().flatMap(variant -> Variants.of(candidate, variant).stream())))
                    .map(candidate -> new Deployment(candidate, processes, threads))
                    .toList();
            var run = new Run(deployments, System.err);
            Supplier<RunResult> result = () -> {
                Map<String, String> versions = versions(deployments);
                var summary = new Summary(List.copyOf(versions.keySet()), run.samples());
                return new RunResult(started, conditions.withVersions(versions), summary, run.reports());
            };
            for (Step step : steps) {
                run.measure(step);
                if (processes.closed()) {
                    // Ctrl-C has killed the servers. The file keeps the steps before this one.
                    return false;
                }
                saveSoFar(result.get());
            }
            // Removes the servers' data first: it may have filled the disk that the results go to.
            deployments.forEach(Deployment::discard);
            boolean ok = !run.samples().isEmpty() && report(result.get(), other);
            List<String> failed = run.reports().stream()
                    .filter(step -> !step.failed().isEmpty())
                    .map(StepReport::workload)
                    .toList();
            if (!failed.isEmpty()) {
                System.out.println("FAILED and omitted from the results: " + String.join(", ", failed));
            }
            return ok && failed.isEmpty();
        }
    }

    private void saveSoFar(RunResult result) {
        try {
            if (!result.summary().samples().isEmpty()) {
                ResultFile.write(results, result);
            }
        } catch (IOException e) {
            System.err.println("Cannot write the results so far to " + results + "; the run goes on: " + e);
        }
    }

    private static Map<String, String> versions(List<Deployment> deployments) {
        var versions = new LinkedHashMap<String, String>();
        // A variant has the same version as its server with default settings.
        deployments.forEach(deployment -> versions.put(
                deployment.candidate().name(),
                deployment.candidate().settings().isEmpty() ? deployment.version() : ""));
        return versions;
    }

    /// The installation that holds the jars of this checkout's build. A copy would need new AOT caches.
    Path ownBuild() {
        return Path.of(builds.get(2), "..").toAbsolutePath().normalize();
    }

    /// The servers with default settings.
    private List<ServerUnderTest> plain(ServerProcesses processes) throws IOException {
        var plain = new ArrayList<ServerUnderTest>();
        for (int i = 0; i < builds.size(); i += 3) {
            String name = builds.get(i);
            Path home = Installation.of(
                    Path.of(builds.get(i + 1)), Path.of(builds.get(i + 2)), processes.newPath("installed-" + name));
            plain.add(new ServerUnderTest.Quorate(name, home, List.of()));
        }
        if (against.contains("apache")) {
            plain.add(new ServerUnderTest.Apache(
                    ServerUnderTest.Apache.NAME, apacheLibraries.toAbsolutePath(), List.of()));
        }
        // The floor has no settings to compare.
        if (against.contains(ServerUnderTest.Floor.NAME) && variants.isEmpty()) {
            plain.add(new ServerUnderTest.Floor(System.getProperty("java.class.path")));
        }
        return plain;
    }

    private boolean report(RunResult result, @Nullable RunResult other) throws IOException {
        Summary summary = result.summary();
        Path file = ResultFile.write(results, result);
        String tables = variants.isEmpty() ? summary.text() : CostPage.tables(summary, variants);
        Path written = variants.isEmpty()
                ? Page.write(pages(), List.of(result), other)
                : CostPage.write(pages(), result.conditions(), tables);
        System.out.println();
        System.out.print(result.text());
        System.out.println();
        System.out.print(tables);
        System.out.println();
        System.out.println(
                "Figures are medians of the rounds; ratios also show minimum and maximum. CPU time is the sum"
                        + " of all servers. All samples: " + file + "; report: " + written);
        long wrong = summary.samples().stream()
                .filter(sample -> !sample.outcome().errors().isEmpty())
                .count();
        if (wrong > 0) {
            System.out.println("FAILED: " + wrong + " measurements had errors, so their figures are invalid.");
        }
        return wrong == 0;
    }
}
