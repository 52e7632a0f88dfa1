package io.quorate.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.benchmark.workload.Workloads;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PaceTest {
    @Test
    void anOptionReplacesOnlyItsOwnValueInTheDefaultRun() {
        List<Step> steps = new Pace(7, null, null).defaultRun();
        assertThat(steps).extracting(Step::rounds).containsOnly(7);
        assertThat(steps.stream().map(Step::warmUp))
                .containsExactlyElementsOf(
                        DefaultRun.steps().stream().map(Step::warmUp).toList());
    }

    @Test
    void chosenWorkloadsHaveTheDocumentedDefaultsAndTheirOwnLimit() {
        var pace = new Pace(null, null, null);
        List<Step> steps = pace.steps(List.of(Workloads.named("get-1"), Workloads.named("heap-znode")));
        assertThat(steps).extracting(Step::rounds).containsExactly(5, 1);
        assertThat(steps).extracting(Step::measured).containsOnly(Duration.ofSeconds(2));
        assertThat(steps).extracting(Step::warmUp).containsOnly(Duration.ofSeconds(8));
        assertThat(pace.withDefaults().options()).isEqualTo(" --rounds 5 --seconds 2 --warmup 8");
    }
}
