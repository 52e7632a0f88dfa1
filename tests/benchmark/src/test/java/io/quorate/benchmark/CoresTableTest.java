package io.quorate.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.benchmark.workload.Outcome;
import io.quorate.benchmark.workload.Quantity;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class CoresTableTest {
    private static Sample sample(String workload, double replica, double clientLoops, double others) {
        var figures = Map.of(
                Quantity.REPLICA_CPU,
                replica,
                Quantity.CLIENT_LOOPS_CPU,
                clientLoops,
                Quantity.OTHER_THREADS_CPU,
                others);
        return new Sample("Quorate", workload, 1, new Outcome(figures, Map.of()));
    }

    private static String section(Sample... samples) {
        return CoresTable.of(new Summary(List.of("Quorate"), List.of(samples)));
    }

    @Test
    void theLimitIsThatOfTheClientsLoopsOrTheReplicaOrAllCores() {
        assertThat(section(
                        sample("cores-get-30x10", 0.4, 2.0, 0.1),
                        sample("cores-set-30x10", 3.0, 2.0, 1.0),
                        sample("cores-ensemble-set-30x10-spread", 1.0, 1.0, 18.0)))
                .contains(
                        "| one server: read | 0.400 | 16 % | 2,000,000 | 2,500,000 |",
                        "| 50 % | 330,000 | 330,000 |", "| 5 % | 400,000 | 800,000 |");
    }

    @Test
    void withoutTimesOfThreadsThereIsNoSection() {
        var outcome = new Outcome(Map.of(Quantity.OPERATIONS, 1.0), Map.of());

        assertThat(section(new Sample("Quorate", "cores-get-30x10", 1, outcome)))
                .isEmpty();
    }
}
