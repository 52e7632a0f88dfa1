package io.quorate.simulation.zookeeper;

import io.quorate.protocol.peer.PeerMessage;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;

/// The requests that a model leader has received but not processed. ZooKeeper reads each link in its own thread,
/// which may stall. It may then process requests from a server's former link after some from the new link.
final class ModelRequestQueue {
    /// Every n-th request stalls its link.
    private static final int REQUESTS_PER_STALL = 5;

    private static final int STALLS_PER_TICK = 10;

    /// A former link continues after up to this many requests from the new link.
    private static final int MAX_OVERTAKING = 6;

    private static final class Stall {
        final ArrayDeque<PeerMessage.FromLearner> requests = new ArrayDeque<>();
        long endsAtNanos;
        long overtakingLeft;
    }

    private final ModelServer server;
    private final BiConsumer<ModelLearner, PeerMessage.FromLearner> handler;
    private final Map<ModelLearner, Stall> stalls = new LinkedHashMap<>();
    private long received;

    ModelRequestQueue(ModelServer server, BiConsumer<ModelLearner, PeerMessage.FromLearner> handler) {
        this.server = server;
        this.handler = handler;
    }

    void add(ModelLearner learner, PeerMessage.FromLearner request) {
        Stall stall = stalls.get(learner);
        if (stall == null && ++received % REQUESTS_PER_STALL == 0) {
            stall = new Stall();
            stall.endsAtNanos = server.nowNanos() + server.ticksNanos(1) / STALLS_PER_TICK;
            stall.overtakingLeft = received / REQUESTS_PER_STALL % MAX_OVERTAKING;
            stalls.put(learner, stall);
        }
        if (stall == null) {
            process(learner, request);
        } else {
            stall.requests.add(request);
        }
    }

    /// The stall of a lost link lasts until its server is back, or for `syncLimit`.
    void onLinkLost(ModelLearner learner) {
        Stall stall = stalls.get(learner);
        if (stall != null) {
            stall.endsAtNanos =
                    server.nowNanos() + server.ticksNanos(server.setting().syncLimitTicks());
        }
    }

    void onTick() {
        for (Map.Entry<ModelLearner, Stall> entry : List.copyOf(stalls.entrySet())) {
            if (entry.getValue().endsAtNanos <= server.nowNanos()) {
                end(entry.getKey());
            }
        }
    }

    private void process(ModelLearner learner, PeerMessage.FromLearner request) {
        for (Map.Entry<ModelLearner, Stall> entry : List.copyOf(stalls.entrySet())) {
            if (Objects.equals(entry.getKey().server, learner.server) && entry.getValue().overtakingLeft-- == 0) {
                end(entry.getKey());
            }
        }
        handler.accept(learner, request);
    }

    private void end(ModelLearner learner) {
        Stall stall = stalls.remove(learner);
        if (stall != null) {
            stall.requests.forEach(request -> handler.accept(learner, request));
        }
    }

    long wakeAtNanos() {
        return stalls.values().stream()
                .mapToLong(stall -> stall.endsAtNanos)
                .min()
                .orElse(Long.MAX_VALUE);
    }
}
