package io.quorate.test.server;

import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/// The active faults of the client network, of followers and of the servers' disks.
final class Faults {
    private final long seed;
    private final SplittableRandom random;
    private final Map<SessionId, Isolated> isolatedSessions = new HashMap<>();
    private final Set<ServerId> laggingServers = new HashSet<>();
    private long delayNanos;
    private long reorderNanos;
    private long diskNanos;
    private double replyLoss;
    private double requestLoss;
    private boolean losesWriteReply;
    private boolean cut;
    private boolean wasRandom;

    /// The faults that are injected into one request.
    record RequestFaults(long delayNanos, boolean isLost, boolean losesReply) {}

    /// A session whose client is cut off.
    ///
    /// @param timeoutMillis the session's timeout, which the servers forget when it expires
    record Isolated(Isolation how, int timeoutMillis) {}

    Faults(long seed) {
        this.seed = seed;
        random = new SplittableRandom(seed);
    }

    /// Returns 0 if no random fault was injected.
    long seed() {
        return wasRandom ? seed : 0;
    }

    /// Returns a separate generator for a connection, so its faults do not depend on the timing of other clients.
    SplittableRandom splitRandom() {
        return random.split();
    }

    RequestFaults drawRequestFaults(SplittableRandom random) {
        return new RequestFaults(
                reorderNanos == 0 ? 0 : random.nextLong(reorderNanos),
                requestLoss > 0 && random.nextDouble() < requestLoss,
                replyLoss > 0 && random.nextDouble() < replyLoss);
    }

    /// The delay of replies and watch events.
    long delayNanos() {
        return delayNanos;
    }

    void delay(Duration time) {
        delayNanos = time.toNanos();
    }

    void reorder(Duration maxDelay) {
        reorderNanos = maxDelay.toNanos();
        wasRandom |= reorderNanos > 0;
    }

    long diskNanos() {
        return diskNanos;
    }

    void slowDisk(Duration time) {
        diskNanos = time.toNanos();
    }

    /// Whether all client traffic is blocked while the connections stay open.
    boolean isCut() {
        return cut;
    }

    void cut() {
        cut = true;
    }

    /// Returns null if the client of the session is not cut off.
    @Nullable
    Isolated isolated(SessionId session) {
        return isolatedSessions.get(session);
    }

    void isolate(SessionId session, Isolated isolated) {
        isolatedSessions.put(session, isolated);
    }

    /// Whether the server lags whenever it is a follower.
    boolean lags(ServerId server) {
        return laggingServers.contains(server);
    }

    void lag(ServerId server) {
        laggingServers.add(server);
    }

    void loseReplies(double probability) {
        replyLoss = probability;
        wasRandom |= probability > 0;
    }

    void loseRequests(double probability) {
        requestLoss = probability;
        wasRandom |= probability > 0;
    }

    void loseNextWriteReply() {
        losesWriteReply = true;
    }

    /// Called for each successful write. Returns true, once, after {@link #loseNextWriteReply}.
    boolean consumeWriteReplyLoss() {
        boolean lost = losesWriteReply;
        losesWriteReply = false;
        return lost;
    }

    void heal() {
        cut = false;
        isolatedSessions.clear();
        laggingServers.clear();
        losesWriteReply = false;
        delayNanos = 0;
        reorderNanos = 0;
        diskNanos = 0;
        replyLoss = 0;
        requestLoss = 0;
    }
}
