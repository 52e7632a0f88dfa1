package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulation.operator.OperatorRun;
import io.quorate.simulation.operator.Sequence;
import io.quorate.simulation.report.Counters;
import io.quorate.simulation.report.Run;
import io.quorate.simulation.world.World;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The result of an operator's sequence on simulated servers.
///
/// @param log what the operator has done, and what the servers have logged
public record SequenceRun(
        long seed, @Nullable Throwable failure, Counters counters, long simulatedNanos, Supplier<String> log)
        implements Run {

    public static SequenceRun of(Sequence sequence) {
        Counters counters = new Counters();
        SimulatedSite site = new SimulatedSite(sequence.seed(), sequence.reconfigurable());
        World world = site.scenario().world();
        Throwable failure = null;
        try {
            new OperatorRun(sequence, site, counters).run();
            for (String stop : List.of("start refused", "stopped by a disk error")) {
                assertThat(world.counters().get(stop)).as(stop).isZero();
            }
        } catch (RuntimeException | AssertionError e) {
            failure = e;
        }
        return new SequenceRun(
                sequence.seed(), failure, counters, world.scheduler().nowNanos(), site::log);
    }
}
