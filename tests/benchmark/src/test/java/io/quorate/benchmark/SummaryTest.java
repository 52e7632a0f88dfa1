package io.quorate.benchmark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.quorate.benchmark.workload.Outcome;
import io.quorate.benchmark.workload.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class SummaryTest {
    /// The CPU time of each round.
    private static Summary summary(List<Integer> ours, List<Integer> theirs) {
        var samples = new ArrayList<Sample>();
        Map.of("Quorate", ours, "Apache", theirs).forEach((server, values) -> {
            for (int i = 0; i < values.size(); i++) {
                var outcome = new Outcome(Map.of(Quantity.SERVER_CPU, (double) values.get(i)), Map.of());
                samples.add(new Sample(server, "get-1", i + 1, outcome));
            }
        });
        return new Summary(List.of("Quorate", "Apache"), samples);
    }

    @Test
    void theRatioIsThatOfTheMediansAndItsRangeThatOfTheRounds() {
        Summary summary = summary(List.of(10, 40, 30), List.of(20, 40, 120));
        assertThat(summary.row("get-1", Quantity.SERVER_CPU).value("Apache")).isEqualTo(new Spread(20, 40, 120));
        assertThat(summary.text()).isEqualTo("""
                get-1                               Quorate  ZooKeeper           to ZooKeeper
                  CPU us/op                            30.0       40.0  0.750 (0.250 to 1.00)
                """);
    }

    @Test
    void thereIsNoRatioToZero() {
        assertThat(summary(List.of(1, 1, 1), List.of(0, 1, 1)).text()).contains("1.00 (1.00 to 1.00)");
    }

    @Test
    void aSkippedWorkloadLeavesAnEmptyCell() {
        Summary.Row row = summary(List.of(1), List.of()).row("get-1", Quantity.SERVER_CPU);
        assertThat(row.medianText("Apache")).isEmpty();
    }

    @Test
    void theMedianOfAnEvenNumberLiesBetweenTheMiddleTwo() {
        Spread spread = Spread.of(List.of(4.0, 1.0, 3.0, 2.0));
        assertThat(spread.median()).isEqualTo(2.5, within(1e-9));
        assertThat(spread.min()).isEqualTo(1);
        assertThat(spread.max()).isEqualTo(4);
    }
}
