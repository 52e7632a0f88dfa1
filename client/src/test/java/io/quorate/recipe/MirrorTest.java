package io.quorate.recipe;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Stat;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// A tree of equal children on a network of 1 MB/s. A heartbeat is due every 2.5 s.
final class MirrorTest implements Environment, Mirror.Listener<String> {
    private record Sent(Request request, Consumer<Reply> onReply) {}

    private final Deque<Sent> inFlight = new ArrayDeque<>();
    private long nowNanos;
    private int maxInFlight;

    private Mirror<String> readTree(int children, int bytes) {
        Recipes recipes = new Recipes(this, "", Acl.OPEN, 0);
        recipes.onConnected(new SessionId(1), 30_000, 0);
        Mirror<String> mirror = recipes.mirror("/t", Mirror.Scope.TREE, this);
        byte[] data = new byte[bytes];
        for (Sent sent = inFlight.poll(); sent != null; sent = inFlight.poll()) {
            Response response = new Response.Empty();
            if (sent.request().op() == OpCode.GET_CHILDREN) {
                response = new Response.Names(
                        IntStream.range(0, children).mapToObj(Integer::toString).toList());
            } else if (sent.request().op() == OpCode.GET_DATA) {
                nowNanos += bytes * 1000L;
                int below = "/t".equals(sent.request().path()) ? children : 0;
                response = new Response.Data(data, new Stat(1, 1, 0, 0, 0, 0, 0, 0, bytes, below, 1));
            }
            sent.onReply().accept(Reply.of(response));
        }
        return mirror;
    }

    @Test
    void theReadsInFlightTakeAtMostTwoHeartbeats() {
        assertThat(readTree(500, 100_000).result()).isCompleted();
        assertThat(maxInFlight).isBetween(5, 50);
    }

    @Test
    void aTreeBeyondTheLimitsIsRejected() {
        assertThat(readTree(100_001, 0).result().exceptionNow()).hasMessageContaining("100000 znodes");
        assertThat(readTree(70, 1_000_000).result().exceptionNow()).hasMessageContaining("64 MiB");
    }

    @Override
    public long nanoTime() {
        return nowNanos;
    }

    @Override
    public void schedule(long delayNanos, Runnable task) {}

    @Override
    public void send(Request request, Consumer<Reply> onReply) {
        inFlight.add(new Sent(request, onReply));
        maxInFlight = Math.max(maxInFlight, inFlight.size());
    }

    @Override
    public long lastZxid() {
        return 0;
    }

    @Override
    public void reconnect() {}

    @Override
    public String decode(String name, byte @Nullable [] data, int version) {
        return name;
    }

    @Override
    public void onChange(SortedZnodes<String> znodes, boolean stale) {}
}
