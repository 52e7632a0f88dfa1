package io.quorate.runtime.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.CapturedLog;
import io.quorate.harness.Eventually;
import io.quorate.metrics.Measurements;
import io.quorate.metrics.Metric;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.runtime.lifecycle.ShutdownSequence;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class PauseMonitorTest {
    private final Measurements measurements = new Measurements();

    @Test
    void logsLongPausesAndMeasuresAll() {
        List<String> lines = CapturedLog.of(PauseMonitor.class, () -> {
            PauseMonitor monitor = new PauseMonitor(new ServerConfig.Pauses(500, 1000, 10_000), measurements);
            monitor.recordPause(TimeUnit.MILLISECONDS.toNanos(1000), 0);
            monitor.recordPause(TimeUnit.MILLISECONDS.toNanos(2000), 1500);
            monitor.recordPause(TimeUnit.MILLISECONDS.toNanos(12_000), 0);
        });
        assertThat(lines)
                .containsExactly(
                        "[INFO] The JVM paused for about 2000 ms, including 1500 ms of garbage collection",
                        "[WARN] The JVM paused for about 12000 ms, including 0 ms of garbage collection");
        assertThat(measurements.distributionOf(Metric.JVM_PAUSE_TIME_MS).sum())
                .isEqualTo(TimeUnit.MILLISECONDS.toMicros(15_000));
    }

    @Test
    @Timeout(60)
    void runsUntilStopped() {
        PauseMonitor monitor = new PauseMonitor(new ServerConfig.Pauses(1, 60_000, 60_000), measurements);
        ShutdownSequence shutdown = new ShutdownSequence();
        monitor.start(shutdown);
        Eventually.holds(
                "two pauses are measured",
                () -> measurements.distributionOf(Metric.JVM_PAUSE_TIME_MS).count() >= 2);
        shutdown.stop();
    }
}
