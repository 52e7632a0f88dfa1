package io.quorate.acceptance.migration;

import io.quorate.acceptance.TreeImage;
import io.quorate.acceptance.Workload;
import io.quorate.acceptance.harness.Ensemble;
import java.time.Duration;

/// Writes sequential znodes, compare-and-set counters and ephemeral znodes.
final class Writing implements Application {
    private static final int CLIENTS = 2;

    private final Workload workload;

    Writing(Ensemble ensemble) throws Exception {
        workload = new Workload(ensemble, CLIENTS, new Workload.Pace(Traffic.SESSION_MILLIS, Duration.ofMillis(15)));
    }

    @Override
    public String name() {
        return "Java client: writes";
    }

    @Override
    public int done() {
        return workload.acknowledged();
    }

    @Override
    public Duration takeLongestStall() {
        return workload.takeLongestStall();
    }

    @Override
    public void throwIfFailed() {
        workload.throwIfFailed();
    }

    @Override
    public void pause() throws InterruptedException {
        workload.pause();
    }

    @Override
    public void verify(TreeImage image) {
        workload.verify(image);
    }

    @Override
    public void close() {
        workload.close();
    }
}
