package io.quorate.transport.clients;

import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/// Limits the rate of session handshakes with a token bucket. A handshake that finds too few tokens is rejected
/// before it reaches the replica.
///
/// While the bucket stays empty, handshakes are also dropped at random, with a growing probability, which damps
/// a connection storm. This is the BLUE algorithm, enabled by `connection_throttle_freeze_time`. Thread-safe.
public final class ConnectionThrottle {
    /// @param tokens the size of the bucket; 0: no limit
    /// @param fillCount the tokens that are added every `fillMillis`
    /// @param blue how the drop probability changes
    /// @param weights the cost of a handshake
    public record Settings(int tokens, int fillMillis, int fillCount, Blue blue, Weights weights) {}

    /// @param freezeMillis the minimum time between two changes of the drop probability; -1: it stays 0
    /// @param increase the increase when the bucket is empty
    /// @param decrease the decrease when the bucket is nearly full
    /// @param decreaseRatio the share of tokens that may be missing from a bucket that counts as nearly full
    public record Blue(int freezeMillis, double increase, double decrease, double decreaseRatio) {}

    /// The cost of a handshake, in tokens.
    ///
    /// @param created for a new session
    /// @param resumed for a resumed session
    public record Weights(int created, int resumed) {}

    private final Settings settings;
    private final LongSupplier nanoClock;
    private final DoubleSupplier random;
    private double tokens;
    private long filledNanos;
    private long changedNanos;
    private double dropProbability;

    /// @param random supplies numbers that are uniform between 0 and 1
    ConnectionThrottle(Settings settings, LongSupplier nanoClock, DoubleSupplier random) {
        this.settings = settings;
        this.nanoClock = nanoClock;
        this.random = random;
        tokens = settings.tokens();
        filledNanos = nanoClock.getAsLong();
        changedNanos = filledNanos;
    }

    /// Whether a handshake is allowed. If so, takes its tokens.
    synchronized boolean admits(boolean resumed) {
        if (settings.tokens() <= 0) {
            return true;
        }
        long now = nanoClock.getAsLong();
        fill(now);
        if (settings.blue().freezeMillis() > 0) {
            updateDropProbability(now);
            if (random.getAsDouble() < dropProbability) {
                return false;
            }
        }
        int need = resumed ? settings.weights().resumed() : settings.weights().created();
        if (tokens < need) {
            return false;
        }
        tokens -= need;
        return true;
    }

    /// How many tokens are missing from a full bucket.
    synchronized long deficit() {
        return settings.tokens() - (long) tokens;
    }

    synchronized double dropProbability() {
        return dropProbability;
    }

    private void fill(long now) {
        double periods = (double) (now - filledNanos) / TimeUnit.MILLISECONDS.toNanos(settings.fillMillis());
        tokens = Math.min(settings.tokens(), tokens + periods * settings.fillCount());
        filledNanos = now;
    }

    private void updateDropProbability(long now) {
        Blue blue = settings.blue();
        if (now - changedNanos < TimeUnit.MILLISECONDS.toNanos(blue.freezeMillis())) {
            return;
        }
        changedNanos = now;
        if (tokens < 1) {
            dropProbability = Math.min(1, dropProbability + blue.increase());
        } else if (settings.tokens() - tokens <= settings.tokens() * blue.decreaseRatio()) {
            dropProbability = Math.max(0, dropProbability - blue.decrease());
        }
    }
}
