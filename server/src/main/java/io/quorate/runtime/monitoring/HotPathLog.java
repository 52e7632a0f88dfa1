package io.quorate.runtime.monitoring;

import io.quorate.admin.ServerStats;
import io.quorate.metrics.MergedPathStats;
import io.quorate.runtime.configuration.ServerConfig;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Periodically logs the most read and most written paths.
final class HotPathLog {
    private static final Logger LOG = LoggerFactory.getLogger(HotPathLog.class);

    private final ServerConfig.PathReports settings;
    private final ServerStats stats;
    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("path-report").factory());

    HotPathLog(ServerConfig.PathReports settings, ServerStats stats) {
        this.settings = settings;
        this.stats = stats;
    }

    void start() {
        var unused = scheduler.scheduleWithFixedDelay(
                this::logReport, settings.firstMinutes(), settings.everyMinutes(), TimeUnit.MINUTES);
    }

    private void logReport() {
        LOG.info("Most read paths, per second: {}", text(stats.reads()));
        LOG.info("Most written paths, per second: {}", text(stats.writes()));
    }

    private String text(MergedPathStats accesses) {
        List<MergedPathStats.PathRate> hottest = accesses.hottest(settings.paths());
        return hottest.isEmpty()
                ? "nothing"
                : hottest.stream()
                        .map(hot -> String.format(Locale.ROOT, "%s %.1f", hot.path(), hot.perSecond()))
                        .collect(Collectors.joining(", "));
    }

    void stop() {
        scheduler.shutdownNow();
    }
}
