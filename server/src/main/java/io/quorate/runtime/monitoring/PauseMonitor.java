package io.quorate.runtime.monitoring;

import io.quorate.metrics.Measurements;
import io.quorate.metrics.Metric;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.runtime.lifecycle.ShutdownSequence;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Detects pauses of the whole process, caused by garbage collection or by an overloaded machine. A thread
/// sleeps for a fixed time and measures how late it wakes up.
record PauseMonitor(ServerConfig.Pauses settings, Measurements measurements) {
    private static final Logger LOG = LoggerFactory.getLogger(PauseMonitor.class);

    void start(ShutdownSequence shutdown) {
        Thread thread = Thread.ofPlatform().daemon().name("pause-monitor").start(this::watch);
        shutdown.add(() -> {
            thread.interrupt();
            thread.join();
        });
    }

    private void watch() {
        long gcMillis = totalGcMillis();
        try {
            while (true) {
                long began = System.nanoTime();
                Thread.sleep(settings.sleepMillis());
                long tookNanos = System.nanoTime() - began;
                long gcMillisBefore = gcMillis;
                gcMillis = totalGcMillis();
                recordPause(
                        tookNanos - TimeUnit.MILLISECONDS.toNanos(settings.sleepMillis()), gcMillis - gcMillisBefore);
            }
        } catch (InterruptedException ignored) {
            // Interrupted by the shutdown.
        }
    }

    /// @param gcMillis the time spent in garbage collection during the sleep
    void recordPause(long nanos, long gcMillis) {
        measurements.recordDuration(Metric.JVM_PAUSE_TIME_MS, nanos);
        long millis = TimeUnit.NANOSECONDS.toMillis(nanos);
        if (millis > settings.infoMillis()) {
            LOG.atLevel(millis > settings.warnMillis() ? Level.WARN : Level.INFO)
                    .log("The JVM paused for about {} ms, including {} ms of garbage collection", millis, gcMillis);
        }
    }

    private static long totalGcMillis() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                .sum();
    }
}
