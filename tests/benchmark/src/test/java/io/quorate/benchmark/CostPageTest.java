package io.quorate.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.benchmark.ensemble.ServerUnderTest;
import io.quorate.benchmark.workload.Outcome;
import io.quorate.benchmark.workload.Quantity;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class CostPageTest {
    private static final Step WORK = Steps.ALL.getFirst();

    @Test
    void eachServerIsComparedWithItself() {
        var samples = new ArrayList<Sample>();
        for (int round = 1; round <= 2; round++) {
            samples.add(sample("Quorate", round, 100 * round));
            samples.add(sample("Quorate with a=1", round, 50 * round));
            samples.add(sample("Quorate with b=1", round, 200));
            samples.add(sample("Apache", round, 10));
            samples.add(sample("Apache with a=1", round, 4));
        }
        List<String> candidates =
                samples.stream().map(Sample::candidate).distinct().toList();
        assertThat(CostPage.tables(new Summary(candidates, samples), List.of("a=1", "b=1")))
                .contains(WORK.workload().description(), """
                        | settings | Quorate, ops/s | ZooKeeper, ops/s |
                        | --- | --- | --- |
                        | default | 150 | 10.0 |
                        | `a=1` | 0.500 (0.500 to 0.500) | 0.400 (0.400 to 0.400) |
                        | `b=1` | 1.33 (1.00 to 2.00) |  |
                        """);
    }

    private static Sample sample(String candidate, int round, double operations) {
        return new Sample(
                candidate, WORK.name(), round, new Outcome(Map.of(Quantity.OPERATIONS, operations), Map.of()));
    }

    @Test
    void zooKeeperSkipsSettingsThatItDoesNotSupport() {
        var apache = new ServerUnderTest.Apache("Apache", Path.of(""), List.of());
        assertThat(Variants.of(apache, "audit.enable=true,audit.reads=true")).isEmpty();
        assertThat(Variants.of(apache, "audit.enable=true").orElseThrow().settings())
                .containsExactly("audit.enable=true");
    }
}
