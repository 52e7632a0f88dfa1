package io.quorate.benchmark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.quorate.benchmark.workload.Outcome;
import io.quorate.benchmark.workload.Quantity;
import io.quorate.benchmark.workload.Workload;
import io.quorate.benchmark.workload.Workloads;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class SummaryTest {
    /// A workload with a goal for the server's CPU time.
    private static final Workload GETS = Workloads.all().getFirst();

    private static Sample sample(String candidate, int round, double cpu) {
        return new Sample(candidate, GETS, round, new Outcome(Map.of(Quantity.SERVER_CPU, cpu), Map.of()));
    }

    private static List<Sample> samples() {
        var samples = new ArrayList<Sample>();
        int[] ours = {10, 40, 30};
        int[] theirs = {20, 40, 120};
        for (int round = 1; round <= 3; round++) {
            samples.add(sample("Quorate", round, ours[round - 1]));
            samples.add(sample("Apache", round, theirs[round - 1]));
        }
        return samples;
    }

    @Test
    void ratiosAreTakenWithinARound() {
        Summary.Row row =
                Summary.of(List.of("Quorate", "Apache"), samples()).rows().getFirst();
        assertThat(row.quantity()).isEqualTo(Quantity.SERVER_CPU);
        assertThat(row.cells().get("Quorate")).isEqualTo(new Summary.Cell(new Spread(10, 30, 40), new Spread(1, 1, 1)));
        assertThat(row.cells().get("Apache"))
                .isEqualTo(new Summary.Cell(new Spread(20, 40, 120), new Spread(0.25, 0.5, 1)));
    }

    @Test
    void theTableNamesWorkloadsCandidatesAndGoals() {
        assertThat(Summary.of(List.of("Quorate", "Apache"), samples()).text())
                .contains(GETS.name(), "Quorate/ZooKeeper", "CPU us/op", "0.500 (0.250 to 1.00)", "0.125 missed");
    }

    @Test
    void thereIsNoRatioToZero() {
        var samples = new ArrayList<Sample>();
        for (int round = 1; round <= 2; round++) {
            samples.add(new Sample("Quorate", GETS, round, new Outcome(Map.of(Quantity.FLUSHES, 1.0), Map.of())));
            samples.add(
                    new Sample("Apache", GETS, round, new Outcome(Map.of(Quantity.FLUSHES, round - 1.0), Map.of())));
        }
        Summary.Row row =
                Summary.of(List.of("Quorate", "Apache"), samples).rows().getFirst();
        assertThat(row.ratioText("Apache")).isEqualTo("1.00 (1.00 to 1.00)");
    }

    @Test
    void aSkippedWorkloadLeavesAnEmptyCell() {
        Workload other = Workloads.all().getLast();
        var samples = new ArrayList<>(samples());
        samples.add(new Sample("Quorate", other, 1, new Outcome(Map.of(Quantity.OPERATIONS, 5.0), Map.of())));
        Summary.Row last =
                Summary.of(List.of("Quorate", "Apache"), samples).rows().getLast();
        assertThat(last.workload()).isEqualTo(other);
        assertThat(last.cells()).containsOnlyKeys("Quorate");
    }

    @Test
    void theMedianOfAnEvenNumberLiesBetweenTheMiddleTwo() {
        Spread spread = Spread.of(List.of(4.0, 1.0, 3.0, 2.0));
        assertThat(spread.median()).isEqualTo(2.5, within(1e-9));
        assertThat(spread.min()).isEqualTo(1);
        assertThat(spread.max()).isEqualTo(4);
    }
}
