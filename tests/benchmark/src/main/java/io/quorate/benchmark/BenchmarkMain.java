package io.quorate.benchmark;

import io.quorate.benchmark.ensemble.Candidate;
import io.quorate.benchmark.ensemble.Children;
import io.quorate.benchmark.ensemble.Installation;
import io.quorate.benchmark.workload.Site;
import io.quorate.benchmark.workload.Workload;
import io.quorate.benchmark.workload.Workloads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// The command. Exit codes: 0, all replies were right; 1, some were not, or the run failed; 2, bad options.
@Command(
        name = "quorate bench",
        mixinStandardHelpOptions = true,
        usageHelpAutoWidth = true,
        sortOptions = false,
        description = "Gives Quorate and others the same work in turns, on this machine, and compares them.",
        footer = {
            "",
            "Two builds of Quorate within a minute:",
            "  ./quorate bench --against ../other-checkout --only get-50x20,set-50x20"
        })
public final class BenchmarkMain implements Callable<Integer> {
    private static final int LEAST_PORTS = 100;

    @Option(
            names = "--only",
            paramLabel = "NAME",
            split = ",",
            description = "Some of the workloads: their names, or how these begin (see --list).")
    private List<String> only = List.of();

    @Option(names = "--list", description = "Names the workloads and ends.")
    private boolean list;

    /// Read by the script, which builds the checkout and says where it is with `--build`.
    @Option(
            names = "--against",
            paramLabel = "WHOM",
            split = ",",
            description = "What Quorate is compared with: apache, floor (a server that does nothing but answer), or a"
                    + " directory with another checkout or an unpacked distribution of Quorate"
                    + " (default: apache,floor).")
    private List<String> against = List.of("apache", "floor");

    @Option(
            names = "--with",
            paramLabel = "KEY=VALUE",
            description = "Settings with which Quorate and Apache take part once more, to see what they cost: one, or"
                    + " several with commas between them, such as audit.enable=true. Can be given several times. The"
                    + " key of a port alone stands for one that is free; with secureClientPort clients speak TLS.")
    private List<String> variants = new ArrayList<>();

    @Option(
            names = "--costs",
            description = "What operation costs: the audit log, TLS and metrics, each --with its settings, and the"
                    + " workloads that feel them.")
    private boolean costs;

    @Option(names = "--seconds", paramLabel = "N", description = "Length of a measurement, 1 to 60 (default: 2).")
    private int seconds = 2;

    @Option(names = "--rounds", paramLabel = "N", description = "How often each is measured, 1 to 50 (default: 5).")
    private int rounds = 5;

    @Option(
            names = "--warmup",
            paramLabel = "N",
            description = "Seconds of each workload before the first round, not counted, 1 to 60 (default: 8).")
    private int warmUpSeconds = 8;

    @Option(names = "--threads", paramLabel = "N", description = "Threads that play the clients, 1 to 64 (default: 1).")
    private int threads = 1;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Where the servers' data goes; a directory is created there and removed at the end"
                    + " (default: tests/benchmark/target/data).")
    private Path data = Path.of("tests/benchmark/target/data");

    /// Below the range from which systems take the ports of outgoing connections: one of those must not take a port
    /// between our look and the server's.
    @Option(
            names = "--ports",
            paramLabel = "FIRST-LAST",
            split = "-",
            description = "Where servers listen: a range of 100 ports at least, of which free ones are taken"
                    + " (default: 20000-29999).")
    private List<Integer> ports = List.of(20_000, 29_999);

    @Option(
            names = "--results",
            paramLabel = "DIR",
            description = "Where the JSON file goes (default: tests/benchmark/target/results).")
    private Path results = Path.of("tests/benchmark/target/results");

    @Option(
            names = "--page",
            paramLabel = "DIR",
            description = "Where performance.md and performance-all.md go, with a picture (default: page, beside the"
                    + " JSON file).")
    private @Nullable Path page;

    @Option(
            names = "--earlier",
            paramLabel = "FILE",
            description = "The JSON file of an earlier run, whose ratios performance-all.md is to show as well.")
    private @Nullable Path earlier;

    @Option(
            names = "--from",
            paramLabel = "FILE",
            split = ",",
            description = "Measures nothing: writes the page from the JSON files of earlier runs. Of a workload that"
                    + " several have, the last one's figures count.")
    private List<Path> from = List.of();

    @Option(names = "--build", arity = "3", hidden = true, description = "A build: its name, its checkout, its jars.")
    private List<String> builds = new ArrayList<>();

    @Option(names = "--apache", hidden = true, description = "The jars of Apache's server.")
    private Path apacheLibraries = Path.of("");

    public static void main(String[] arguments) {
        var command = new CommandLine(new BenchmarkMain())
                // The script says where things are; who runs it may say otherwise behind.
                .setOverwrittenOptionsAllowed(true);
        System.exit(command.execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        if (costs) {
            variants.addAll(Variants.OF_OPERATION);
            only = only.isEmpty() ? Variants.WORK : only;
        }
        try {
            List<Workload> workloads = workloads();
            if (list) {
                workloads.forEach(workload -> System.out.printf("%-28s %s%n", workload.name(), workload.about()));
                return CommandLine.ExitCode.OK;
            }
            RunResult other = earlier == null ? null : read("--earlier", earlier);
            if (!from.isEmpty()) {
                return writeAgain(other);
            }
            checkPorts();
            return run(workloads, pace(), other) ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
        } catch (InvalidOption e) {
            System.err.println(e.getMessage());
            return CommandLine.ExitCode.USAGE;
        }
    }

    private List<Workload> workloads() throws InvalidOption {
        List<Workload> all = Workloads.all();
        if (only.isEmpty()) {
            return all;
        }
        var chosen = new LinkedHashSet<Workload>();
        for (String name : only) {
            List<Workload> named = all.stream()
                    .filter(workload -> workload.name().equals(name))
                    .toList();
            List<Workload> begun = all.stream()
                    .filter(workload -> workload.name().startsWith(name))
                    .toList();
            if (named.isEmpty() && begun.isEmpty()) {
                throw new InvalidOption("No workload is called '" + name + "'; --list names them.");
            }
            chosen.addAll(named.isEmpty() ? begun : named);
        }
        // In the order of the list, where those that share servers stand together.
        return all.stream().filter(chosen::contains).toList();
    }

    private Run.Pace pace() throws InvalidOption {
        checkRange("--seconds", seconds, 1, 60);
        checkRange("--rounds", rounds, 1, 50);
        checkRange("--warmup", warmUpSeconds, 1, 60);
        checkRange("--threads", threads, 1, 64);
        return new Run.Pace(rounds, Duration.ofSeconds(seconds), Duration.ofSeconds(warmUpSeconds));
    }

    private static final class InvalidOption extends Exception {
        private static final long serialVersionUID = 1L;

        InvalidOption(String message) {
            super(message);
        }
    }

    private static void checkRange(String option, int value, int least, int most) throws InvalidOption {
        if (value < least || value > most) {
            throw new InvalidOption(option + " is " + value + "; expected " + least + " to " + most + ".");
        }
    }

    private void checkPorts() throws InvalidOption {
        boolean right = ports.size() == 2
                && ports.getFirst() > 0
                && ports.getLast() < 1 << 16
                && ports.getLast() - ports.getFirst() + 1 >= LEAST_PORTS;
        if (!right) {
            throw new InvalidOption("--ports is "
                    + ports.stream().map(String::valueOf).collect(Collectors.joining("-"))
                    + "; expected a range of " + LEAST_PORTS + " ports at least, such as 20000-29999.");
        }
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

    private int writeAgain(@Nullable RunResult other) throws InvalidOption, IOException {
        var runs = new ArrayList<RunResult>();
        for (Path file : from) {
            runs.add(read("--from", file));
        }
        System.out.println(Page.write(pages(), runs, other));
        return CommandLine.ExitCode.OK;
    }

    private Path pages() {
        return page == null ? results.resolve("page") : page;
    }

    private boolean run(List<Workload> workloads, Run.Pace pace, @Nullable RunResult other) throws IOException {
        Path directory = data.toAbsolutePath()
                .resolve("benchmark-" + ProcessHandle.current().pid());
        try (var children = new Children(directory, ports.getFirst(), ports.getLast())) {
            // Ctrl-C ends this JVM without running what follows; nobody else would end the servers.
            Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(children::close));
            Circumstances circumstances = Circumstances.now(directory, Candidate.userOptions(), pace.options());
            Instant started = Instant.now();
            List<Site> sites = plain(children).stream()
                    .flatMap(candidate -> Stream.concat(
                            Stream.of(candidate),
                            variants.stream().flatMap(variant -> Variants.of(candidate, variant).stream())))
                    .map(candidate -> new Site(candidate, children, threads))
                    .toList();
            var run = new Run(sites, pace, System.err);
            List<Sample> samples = run.compare(workloads);
            // They may have left no room on the disk for what they were measured for.
            sites.forEach(Site::end);
            boolean right =
                    !samples.isEmpty() && report(started, circumstances.withVersions(versions(sites)), samples, other);
            if (!run.failed().isEmpty()) {
                System.out.println("FAILED and left out: " + String.join(", ", run.failed()));
            }
            return right && run.failed().isEmpty();
        }
    }

    private static Map<String, String> versions(List<Site> sites) {
        var versions = new LinkedHashMap<String, String>();
        // With other settings, a server is still the same.
        sites.forEach(site -> versions.put(
                site.candidate().name(), site.candidate().settings().isEmpty() ? site.version() : ""));
        return versions;
    }

    /// As they come, without settings.
    private List<Candidate> plain(Children children) throws IOException {
        var plain = new ArrayList<Candidate>();
        for (int i = 0; i < builds.size(); i += 3) {
            String name = builds.get(i);
            Path home = Installation.of(
                    Path.of(builds.get(i + 1)), Path.of(builds.get(i + 2)), children.newDirectory("installed-" + name));
            plain.add(new Candidate.Quorate(name, home, List.of()));
        }
        if (against.contains("apache")) {
            plain.add(new Candidate.Apache(Candidate.Apache.NAME, apacheLibraries.toAbsolutePath(), List.of()));
        }
        // It has no settings that could cost anything.
        if (against.contains(Candidate.Floor.NAME) && variants.isEmpty()) {
            plain.add(new Candidate.Floor(System.getProperty("java.class.path")));
        }
        return plain;
    }

    private boolean report(
            Instant started, Circumstances circumstances, List<Sample> samples, @Nullable RunResult other)
            throws IOException {
        Summary summary = Summary.of(List.copyOf(circumstances.versions().keySet()), samples);
        Path file = ResultFile.write(results, started, circumstances, samples, summary);
        String tables =
                variants.isEmpty() ? summary.text() : new CostPage(samples, summary.candidates(), variants).tables();
        Path written = variants.isEmpty()
                ? Page.write(pages(), List.of(new RunResult(started.toString(), circumstances, summary)), other)
                : CostPage.write(pages(), circumstances, tables);
        System.out.println();
        System.out.print(circumstances.text());
        System.out.println();
        System.out.print(tables);
        System.out.println();
        System.out.println(
                "Medians of the rounds; of ratios also the smallest and the largest. CPU is that of all servers"
                        + " together. Every sample: " + file + "; as a page: " + written);
        long wrong = samples.stream()
                .filter(sample -> !sample.outcome().errors().isEmpty())
                .count();
        if (wrong > 0) {
            System.out.println("FAILED: " + wrong + " measurements had errors; they mean nothing.");
        }
        return wrong == 0;
    }
}
