package io.quorate.replica.fairness;

import java.util.ArrayDeque;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Start-time fair queuing (Goyal et al., 1996): the next turn belongs to the waiting client that has been charged
/// least. A client's flows, such as its connections, take its turns round-robin. An idle client saves up nothing.
///
/// @param <F> a flow
public final class FairQueue<F> {
    private final PriorityQueue<Share<F>> waiting = new PriorityQueue<>(
            (a, b) -> a.rank != b.rank ? Long.compare(a.rank, b.rank) : Long.compare(a.arrival, b.arrival));

    /// What the client of the last turn had been charged before it.
    private long virtualTime;

    private long arrivals;

    /// One client's place in one queue.
    public static final class Share<F> {
        private final ArrayDeque<F> flows = new ArrayDeque<>(1);
        private long charged;

        /// The key in the heap, where it must not change. It is updated when the share reaches the top.
        private long rank;

        private long arrival;
        private boolean isRanked;

        public boolean isWaiting() {
            return !flows.isEmpty();
        }
    }

    /// How long fairness or a limit may delay a session. Its client may have been idle for a third of the timeout,
    /// and disconnects after two thirds without a reply.
    public static long maxDelayNanos(int sessionTimeoutMillis) {
        return TimeUnit.MILLISECONDS.toNanos(sessionTimeoutMillis) / 6;
    }

    /// Queues a flow for one turn.
    public void add(Share<F> share, F flow) {
        share.flows.add(flow);
        if (!share.isRanked) {
            rank(share);
        }
    }

    private void rank(Share<F> share) {
        charge(share, 0);
        share.rank = share.charged;
        share.arrival = arrivals++;
        share.isRanked = true;
        waiting.add(share);
    }

    /// Removes the flow whose turn it is; there must be one. The caller charges the turn, and may add the flow again.
    public F remove() {
        Share<F> next = next();
        advanceTo(next.charged);
        return next.flows.remove();
    }

    /// Whether the next turn begins before this virtual time; there must be one.
    public boolean isNextBefore(long time) {
        return next().charged < time;
    }

    /// Forgives the charges up to this virtual time, and returns the current one.
    public long advanceTo(long time) {
        virtualTime = Math.max(virtualTime, time);
        return virtualTime;
    }

    private Share<F> next() {
        while (true) {
            Share<F> first = waiting.element();
            if (first.isWaiting() && (first.rank == first.charged || waiting.size() == 1)) {
                return first;
            }
            waiting.remove().isRanked = false;
            if (first.isWaiting()) {
                rank(first);
            }
        }
    }

    /// Removes a flow out of turn: the next one of any client, if it matches.
    public @Nullable F pollIf(Predicate<F> condition) {
        for (Share<F> share : waiting) {
            if (share.isWaiting() && condition.test(share.flows.element())) {
                return share.flows.remove();
            }
        }
        return null;
    }

    public void charge(Share<F> share, long cost) {
        share.charged = Math.max(share.charged, virtualTime) + cost;
    }

    /// How much more than its share the client has had.
    public long lead(Share<F> share) {
        return Math.max(0, share.charged - virtualTime);
    }
}
