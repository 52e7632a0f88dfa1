package io.quorate.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.harness.Eventually;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import io.quorate.runtime.InProcessEnsemble.Member;
import io.quorate.transport.RawClient;
import io.quorate.transport.clients.TransportSettings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Floods a server that holds its clients. The limit is a share of the heap, so this sends hundreds of megabytes.
@Tag("long")
@Timeout(300)
final class HeldRequestsTest {
    private static final int LARGE_BYTES = 1_000_000;

    /// Below the number of requests that a new connection may have in flight.
    private static final int REQUESTS = 30;

    @TempDir
    Path directory;

    @Test
    void heldBytesAreLimitedAndReleased() throws Exception {
        long limitBytes = TransportSettings.Memory.forThisHeap().largeRequests();
        // Every other request is large, and together they are half as much again as the limit.
        long clientCount = 3 * limitBytes / ((long) REQUESTS * LARGE_BYTES) + 1;
        ExecutorService senders = Executors.newVirtualThreadPerTaskExecutor();
        List<RawClient> clients = new ArrayList<>();
        try (var ensemble = new InProcessEnsemble(directory)) {
            Member leader = ensemble.leader();
            Member holding = ensemble.followers().getLast();
            for (int i = 0; i < clientCount; i++) {
                clients.add(holding.connect());
            }
            clients.getFirst().send(RawClient.request(1, new Request.SetData("/", new byte[LARGE_BYTES], -1)));
            clients.getFirst().readFrame();
            ensemble.followers().getFirst().server().close();
            Eventually.holds(
                    "the leader has lost a follower",
                    () -> leader.server().status().inSync().size() == 2);
            leader.server().close();
            Eventually.holds("clients are held", () -> holding.server().status().holding());
            long receivedBefore = holding.metric("bytes_received_count");

            List<Future<?>> floods = new ArrayList<>();
            for (RawClient client : clients) {
                floods.add(senders.submit(() -> send(client)));
                floods.add(senders.submit(() -> receive(client)));
            }
            Eventually.holds(
                    "the limit is reached",
                    () -> holding.metric("request_throttle_wait_count") > 0
                            && holding.metric("bytes_received_count") - receivedBefore > limitBytes - 2 * LARGE_BYTES);
            assertThat(holding.metric("bytes_received_count") - receivedBefore).isLessThan(limitBytes + LARGE_BYTES);
            assertThat(floods).anyMatch(flood -> !flood.isDone());

            leader.restart();
            for (Future<?> flood : floods) {
                flood.get();
            }
            assertThat(holding.metric("outstanding_requests")).isZero();
            assertThat(holding.metric("held_connections_kept")).isEqualTo(clientCount);
            assertThat(holding.metric("connections_closed")).isZero();
        } finally {
            for (RawClient client : clients) {
                client.close();
            }
            senders.close();
        }
    }

    /// Alternates large writes, which fail, and reads with a large reply.
    private static int send(RawClient client) throws IOException {
        Request write = new Request.SetData("/missing", new byte[LARGE_BYTES], -1);
        Request read = new Request.Watchable(OpCode.GET_DATA, "/", false);
        for (int xid = 2; xid < 2 + REQUESTS; xid++) {
            client.send(RawClient.request(xid, xid % 2 == 0 ? write : read));
        }
        return REQUESTS;
    }

    private static int receive(RawClient client) throws IOException {
        for (int xid = 2; xid < 2 + REQUESTS; xid++) {
            assertThat(ByteBuffer.wrap(client.readFrame()).getInt()).isEqualTo(xid);
        }
        return REQUESTS;
    }
}
