package io.quorate.runtime.monitoring;

import io.quorate.admin.ServerStats;
import io.quorate.metrics.MergedPathStats;
import io.quorate.runtime.configuration.ServerConfig;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs the most read and most written paths.
record HotPathLog(ServerConfig.PathReports settings, ServerStats stats) {
    private static final Logger LOG = LoggerFactory.getLogger(HotPathLog.class);

    void logReport() {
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
}
