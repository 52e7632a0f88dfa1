package io.quorate.benchmark.ensemble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class SystemCountersTest {
    @Test
    void theTimesOfAllProcessesAreAdded() throws Exception {
        ProcessHandle self = ProcessHandle.current();
        Duration before = SystemCounters.cpuTime(List.of(self));
        Duration twice = SystemCounters.cpuTime(List.of(self, self));
        Duration after = SystemCounters.cpuTime(List.of(self));
        assertThat(twice).isBetween(before.multipliedBy(2), after.multipliedBy(2));
    }

    @Test
    void cpuTimeGrowsWithWork() throws Exception {
        List<ProcessHandle> self = List.of(ProcessHandle.current());
        Duration before = SystemCounters.cpuTime(self);
        while (SystemCounters.cpuTime(self).compareTo(before) <= 0) {
            Thread.onSpinWait();
        }
        assertThat(SystemCounters.cpuTime(self)).isGreaterThan(before);
    }

    @Test
    void aProcessThatHasExitedIsNamed() throws Exception {
        Process ended = new ProcessBuilder("true").start();
        ended.waitFor();
        assertThatThrownBy(() -> SystemCounters.cpuTime(List.of(ended.toHandle())))
                .isInstanceOf(IOException.class)
                .hasMessage("process " + ended.pid() + " has exited");
    }
}
