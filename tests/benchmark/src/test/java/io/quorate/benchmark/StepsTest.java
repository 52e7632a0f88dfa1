package io.quorate.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.benchmark.ensemble.ServerUnderTest;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class StepsTest {
    @Test
    void noTwoStepsHaveTheSameName() {
        assertThat(Steps.ALL).extracting(Step::name).doesNotHaveDuplicates().containsAll(Variants.AFFECTED_WORKLOADS);
    }

    private static Stream<String> supportedBy(ServerUnderTest server) {
        return Steps.ALL.stream()
                .filter(step -> step.workload().supports(server))
                .map(Step::name);
    }

    @Test
    void etcdAndTheFloorRunOnlyWhatTheyCan() {
        assertThat(supportedBy(new ServerUnderTest.Etcd(Path.of("etcd"))))
                .contains("get-30x10", "set-1", "set-10k-10x10", "ensemble-create-30x10-spread", "failover-killed")
                .noneMatch(name -> name.matches("(far|cores|recipe|sessions|start).*|.*-(of|paced).*"));
        assertThat(supportedBy(new ServerUnderTest.Floor("")))
                .contains("ensemble-set-30x10-spread", "ensemble-set-30x20-paced", "start")
                .noneMatch(name -> name.matches("(far|cores|recipe|failover|memory).*|.*-(of|cached).*"));
    }

    @Test
    void anOptionReplacesOnlyItsOwnValueInTheDefaultRun() {
        List<Step> steps = new Pace(7, null, null).defaultRun();
        assertThat(steps).extracting(Step::rounds).containsOnly(7);
        assertThat(steps.stream().map(Step::warmUpSeconds))
                .containsExactlyElementsOf(
                        Steps.DEFAULT_RUN.stream().map(Step::warmUpSeconds).toList());
    }

    @Test
    void chosenWorkloadsHaveTheDocumentedDefaultsAndTheirOwnLimit() {
        var pace = new Pace(null, null, null);
        List<Step> steps = pace.steps(List.of(
                Steps.matching("get-1").getFirst(), Steps.matching("heap-znode").getFirst()));
        assertThat(steps).extracting(Step::rounds).containsExactly(5, 1);
        assertThat(steps).extracting(Step::seconds).containsOnly(2);
        assertThat(steps).extracting(Step::warmUpSeconds).containsOnly(8);
        assertThat(pace.withDefaults().options()).isEqualTo(" --rounds 5 --seconds 2 --warmup 8");
    }
}
