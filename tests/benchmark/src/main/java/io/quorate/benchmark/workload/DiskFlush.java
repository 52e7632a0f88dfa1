package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.ServerUnderTest;
import io.quorate.benchmark.floor.FlushedLog;
import io.quorate.benchmark.load.LoadStats;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;

/// The lower bound for any write: appends 1 KiB to a file and flushes it, repeatedly and without a server.
record DiskFlush() implements Workload {
    private static final int BYTES = 1024;

    @Override
    public String name() {
        return "disk";
    }

    @Override
    public String description() {
        return "append of 1 KiB to a preallocated file, with direct I/O and fdatasync";
    }

    @Override
    public boolean supports(ServerUnderTest candidate) {
        return candidate instanceof ServerUnderTest.Floor;
    }

    @Override
    public Outcome measure(Deployment deployment, Duration duration) throws IOException {
        var latencies = new LoadStats();
        ByteBuffer bytes = ByteBuffer.allocateDirect(BYTES);
        try (var log = new FlushedLog(deployment.newFile())) {
            long begin = System.nanoTime();
            long now = begin;
            while (now - begin < duration.toNanos()) {
                log.append(bytes.clear());
                long flushed = System.nanoTime();
                latencies.recordSuccess(flushed - now);
                now = flushed;
            }
            return new Outcome(
                    Map.of(
                            Quantity.OPERATIONS, latencies.operations() * 1e9 / (now - begin),
                            Quantity.P50, latencies.percentileNanos(50) / 1e6,
                            Quantity.P99, latencies.percentileNanos(99) / 1e6),
                    Map.of());
        }
    }
}
