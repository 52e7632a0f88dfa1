package io.quorate.console;

import io.quorate.admin.Fields;
import io.quorate.admin.conditions.DiskSpace;
import io.quorate.runtime.monitoring.LiveServerStats;
import io.quorate.transport.web.WebRequest;
import java.util.List;

/// The data of the charts on the first page.
final class SamplesPage implements AutoCloseable {
    private final LiveServerStats stats;
    private final LastHour samples = new LastHour();
    private final Sampler sampler;

    /// Differs after a restart, so that a page does not append new samples to those of the former process.
    private final long run = System.currentTimeMillis();

    SamplesPage(LiveServerStats stats) {
        this.stats = stats;
        this.sampler = new Sampler(stats, samples);
        sampler.start();
    }

    /// With the parameter `after`, an uptime in milliseconds, only the later samples.
    Fields answer(WebRequest request) throws HttpErrorException {
        List<Fields> wanted =
                samples.after(Numbers.parseLong("after", request.parameters().getOrDefault("after", "-1")));
        DiskSpace log = stats.diskCondition().logSpace();
        DiskSpace snapshots = stats.diskCondition().dataSpace();
        return new Fields()
                .with("run", run)
                .with("time", System.currentTimeMillis())
                .with("uptime_millis", stats.uptimeMillis())
                .with("max_heap_bytes", Runtime.getRuntime().maxMemory())
                .with("log_disk_bytes", log == null ? null : log.totalBytes())
                .with("snapshot_disk_bytes", snapshots == null ? null : snapshots.totalBytes())
                .with(
                        "separate_log_directory",
                        log != null && snapshots != null && !log.directory().equals(snapshots.directory()))
                .with("samples", wanted);
    }

    @Override
    public void close() {
        sampler.close();
    }
}
