package io.quorate.transport;

import io.quorate.loops.Microbenchmark;
import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.Stat;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.transport.clients.statistics.LoopTraffic;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;

/// Updates the metrics for one getData reply: by operation and latency, and by namespace, size and path.
public class CountLoop extends Microbenchmark {
    /// A power of two.
    private static final int PATHS = 1 << 10;

    private final LoopTraffic traffic = new LoopTraffic();
    private final Request[] requests = new Request[PATHS];
    private final Response answer = new Response.Data(new byte[100], new Stat(1, 1, 1, 1, 0, 0, 0, 0, 100, 0, 1));
    private final ServerMessage.Reply reply = new ServerMessage.Reply(1, Zxid.ZERO, ErrorCode.OK, answer);
    private long latencyNanos;
    private int next;

    public CountLoop() {
        for (int i = 0; i < PATHS; i++) {
            requests[i] = new Request.Watchable(OpCode.GET_DATA, "/bench/znode-" + i, false);
        }
    }

    @Benchmark
    public void answer() {
        traffic.onReply(requests[next & (PATHS - 1)], reply, latencyNanos);
        latencyNanos = (latencyNanos + 7_919) % TimeUnit.MILLISECONDS.toNanos(2);
        next++;
    }
}
