package io.quorate.test.server;

import java.time.Duration;
import java.util.SplittableRandom;

/// What is wrong with the clients' network and with the disks of all servers.
final class Faults {
    private final long seed;
    private final SplittableRandom random;
    private long delayNanos;
    private long reorderNanos;
    private long diskNanos;
    private double replyLoss;
    private double requestLoss;
    private boolean losesWriteReply;
    private boolean cut;
    private boolean wasRandom;

    /// What happens to one request.
    record Fate(long delayNanos, boolean isLost, boolean losesReply) {}

    Faults(long seed) {
        this.seed = seed;
        random = new SplittableRandom(seed);
    }

    /// 0 if nothing was random.
    long seed() {
        return wasRandom ? seed : 0;
    }

    /// Each connection has random numbers of its own, so its faults do not depend on when others send their requests.
    SplittableRandom forConnection() {
        return random.split();
    }

    Fate fateOfRequest(SplittableRandom dice) {
        return new Fate(
                reorderNanos == 0 ? 0 : dice.nextLong(reorderNanos),
                requestLoss > 0 && dice.nextDouble() < requestLoss,
                replyLoss > 0 && dice.nextDouble() < replyLoss);
    }

    /// How much later than usual a client hears something.
    long delayNanos() {
        return delayNanos;
    }

    void delay(Duration time) {
        delayNanos = time.toNanos();
    }

    void reorder(Duration most) {
        reorderNanos = most.toNanos();
        wasRandom |= reorderNanos > 0;
    }

    long diskNanos() {
        return diskNanos;
    }

    void slowDisk(Duration time) {
        diskNanos = time.toNanos();
    }

    /// Whether nothing passes, though nobody is told.
    boolean isCut() {
        return cut;
    }

    void cut() {
        cut = true;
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

    /// A write has succeeded: whether its reply is the one to be lost.
    boolean takesWriteReply() {
        boolean takes = losesWriteReply;
        losesWriteReply = false;
        return takes;
    }

    void heal() {
        cut = false;
        losesWriteReply = false;
        delayNanos = 0;
        reorderNanos = 0;
        diskNanos = 0;
        replyLoss = 0;
        requestLoss = 0;
    }
}
