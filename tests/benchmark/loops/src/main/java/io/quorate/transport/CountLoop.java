package io.quorate.transport;

import io.quorate.model.OpCode;
import io.quorate.model.Stat;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.transport.clients.statistics.LoopTraffic;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/// Updates the metrics for one getData reply: by operation and latency, and by namespace, size and path.
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
public class CountLoop {
    /// A power of two.
    private static final int PATHS = 1 << 10;

    private final LoopTraffic traffic = new LoopTraffic();
    private final Request[] requests = new Request[PATHS];
    private final Response answer = new Response.Data(new byte[100], new Stat(1, 1, 1, 1, 0, 0, 0, 0, 100, 0, 1));
    private long latencyNanos;
    private int next;

    public CountLoop() {
        for (int i = 0; i < PATHS; i++) {
            requests[i] = new Request.Watchable(OpCode.GET_DATA, "/bench/znode-" + i, false);
        }
    }

    @Benchmark
    public void answer() {
        traffic.onReply(OpCode.GET_DATA, latencyNanos);
        traffic.reads().count(requests[next & (PATHS - 1)], answer);
        latencyNanos = (latencyNanos + 7_919) % TimeUnit.MILLISECONDS.toNanos(2);
        next++;
    }
}
