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

    @Test
    void aRunGoesOnAfterFailuresAndItsPageNamesThem(@TempDir Path directory) throws Exception {
        try (var processes = new ServerProcesses(directory.resolve("data"), 20_000, 20_100)) {
            var run = new Run(
                    SERVERS.stream()
                            .map(name -> new Deployment(
                                    new ServerUnderTest.Quorate(name, directory, List.of()), processes, 1))
                            .toList(),
                    new PrintStream(OutputStream.nullOutputStream()));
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
