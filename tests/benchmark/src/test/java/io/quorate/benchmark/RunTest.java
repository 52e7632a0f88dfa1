package io.quorate.benchmark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quorate.benchmark.ensemble.ServerProcesses;
import io.quorate.benchmark.ensemble.ServerUnderTest;
import io.quorate.benchmark.workload.Deployment;
import io.quorate.benchmark.workload.Outcome;
import io.quorate.benchmark.workload.Quantity;
import io.quorate.benchmark.workload.Workload;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RunTest {
    private static final List<String> SERVERS = List.of("Quorate", "other");

    private enum Trouble {
        CONNECTION_LOST,
        BUG,
        WRONG_REPLY
    }

    /// Starts no server. One server has trouble in its second round.
    private static final class Troubled implements Workload {
        private final String server;
        private final Trouble trouble;
        private int rounds;

        Troubled(String server, Trouble trouble) {
            this.server = server;
            this.trouble = trouble;
        }

        @Override
        public String description() {
            return trouble.name();
        }

        @Override
        public void warmUp(Deployment deployment, Duration duration) {}

        @Override
        public Outcome measure(Deployment deployment, Duration duration) throws IOException {
            var figures = Map.of(Quantity.OPERATIONS, 1.0);
            if (!deployment.candidate().name().equals(server) || ++rounds != 2) {
                return new Outcome(figures, Map.of());
            }
            return switch (trouble) {
                case CONNECTION_LOST -> throw new IOException("connection lost");
                case BUG -> throw new IllegalStateException("a bug");
                case WRONG_REPLY -> new Outcome(figures, Map.of("wrong data", 1L));
            };
        }
    }

    /// Starts no server. Each server has its list of throughputs, which repeats.
    private record Scripted(Map<String, List<Double>> throughputs, List<String> calls) implements Workload {
        @Override
        public String description() {
            return "scripted";
        }

        @Override
        public void warmUp(Deployment deployment, Duration duration) {}

        @Override
        public void warmUpForRound(Deployment deployment) {
            calls.add("warm " + deployment.candidate().name());
        }

        @Override
        public Outcome measure(Deployment deployment, Duration duration) {
            String server = deployment.candidate().name();
            List<Double> own = throughputs.getOrDefault(server, List.of());
            double throughput = own.get(Collections.frequency(calls, server) % own.size());
            calls.add(server);
            return new Outcome(Map.of(Quantity.OPERATIONS, throughput), Map.of());
        }
    }

    private static Run newRun(Path directory, ServerProcesses processes) {
        return new Run(
                SERVERS.stream()
                        .map(name ->
                                new Deployment(new ServerUnderTest.Quorate(name, directory, List.of()), processes, 1))
                        .toList(),
                new PrintStream(OutputStream.nullOutputStream()));
    }

    @Test
    void roundsAreAddedUntilTheRatiosAgreeAndEachHasItsWarmUp(@TempDir Path directory) throws Exception {
        try (var processes = new ServerProcesses(directory.resolve("data"), 20_000, 20_100)) {
            Run run = newRun(directory, processes);
            var calls = new ArrayList<String>();
            List<Double> other = List.of(10.0, 20.0, 15.0, 15.0, 15.0, 15.0, 15.0, 15.0, 15.0);
            List<Double> ours = List.of(20.0, 40.0, 15.0, 30.0, 30.0, 30.0, 30.0, 30.0, 30.0);

            run.measure(new Step("set-1", 3, 0, 0, new Scripted(Map.of("Quorate", other, "other", other), calls)));
            run.measure(new Step(
                    "get-1", 3, 0, 0, new Scripted(Map.of("Quorate", ours, "other", other), new ArrayList<>())));

            assertThat(calls).startsWith("warm other", "other", "warm Quorate", "Quorate", "warm Quorate", "Quorate");
            assertThat(run.reports()).extracting(StepReport::rounds).containsExactly(3, 5);
        }
    }

    @Test
    void aRunGoesOnAfterFailuresAndItsPageNamesThem(@TempDir Path directory) throws Exception {
        try (var processes = new ServerProcesses(directory.resolve("data"), 20_000, 20_100)) {
            Run run = newRun(directory, processes);
            run.measure(new Step("set-1", 3, 0, 0, new Troubled("Quorate", Trouble.CONNECTION_LOST)));
            run.measure(new Step("get-1", 3, 0, 0, new Troubled("other", Trouble.BUG)));
            run.measure(new Step("start", 3, 0, 0, new Troubled("other", Trouble.WRONG_REPLY)));

            assertThat(run.samples()).hasSize(9);
            assertThat(run.samples())
                    .extracting(Sample::workload, Sample::candidate)
                    .containsOnly(tuple("get-1", "Quorate"), tuple("start", "Quorate"), tuple("start", "other"));
            var conditions = new RunConditions("any", 2, "", 0, "any", "ext4", List.of(), "", Map.of());
            var result = new RunResult(
                    Instant.EPOCH.toString(), conditions, new Summary(SERVERS, run.samples()), run.reports());
            RunResult stored = ResultFile.read(ResultFile.write(directory, result));
            assertThat(Page.write(directory, List.of(stored), null))
                    .content()
                    .contains(
                            "rounds per figure: at least 3",
                            "set-1: Quorate failed, and is left out",
                            "get-1: other failed, and is left out",
                            "start: other sent wrong replies");
        }
    }
}
