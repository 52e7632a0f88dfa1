package io.quorate.transport.clients;

import io.quorate.model.OpCode;
import java.util.concurrent.TimeUnit;

/// One connection's share of the global request limits. Owned by the connection's event loop.
final class ConnectionLimits {
    /// The decision on the next request.
    enum Verdict {
        GO_ON,
        /// Wait until there is capacity.
        WAIT,
        /// The request would exceed `largeRequestMaxBytes`.
        TOO_LARGE
    }

    /// The target size of one client's outstanding replies. Their size is estimated from recent replies: the
    /// larger those were, the fewer requests may be in flight.
    private static final int ANSWER_WINDOW_BYTES = 8 << 20;

    private static final int FIRST_EXPECTED_BYTES = 256 << 10;

    private final RequestThrottle requestThrottle;

    private long expectedAnswerBytes = FIRST_EXPECTED_BYTES;
    private boolean throttled;

    /// Whether the connection is in the wait queue of the {@link RequestThrottle}.
    private boolean inLine;

    /// The memory reserved for the next request, if it is large.
    private int reservedBytes;

    /// When the buffered requests began to wait for the throttle; 0 if they have not waited.
    private long waitingSinceNanos;

    ConnectionLimits(RequestThrottle requestThrottle) {
        this.requestThrottle = requestThrottle;
    }

    /// Whether another request may be read while `outstanding` requests are unanswered.
    boolean allowsMore(int outstanding) {
        if (inLine) {
            return false;
        }
        int limit = Math.clamp(
                ANSWER_WINDOW_BYTES / expectedAnswerBytes,
                1,
                requestThrottle.limits().outstandingPerConnection());
        // Resume at half the limit, so that a busy connection does not toggle reading for each request.
        throttled = throttled ? outstanding > limit / 2 : outstanding >= limit;
        return !throttled && !(outstanding > 0 && requestThrottle.isBusy());
    }

    /// @param whole whether the request has arrived completely
    Verdict judge(int length, boolean whole) {
        if (requestThrottle.exceedsLarge(length)) {
            return Verdict.TOO_LARGE;
        }
        if (length > RequestThrottle.LARGE_BYTES && reservedBytes == 0) {
            if (!requestThrottle.reserve(length)) {
                return Verdict.WAIT;
            }
            reservedBytes = length;
        }
        if (whole && requestThrottle.isFull()) {
            waitingSinceNanos = waitingSinceNanos == 0 ? System.nanoTime() : waitingSinceNanos;
            return Verdict.WAIT;
        }
        return Verdict.GO_ON;
    }

    /// Queues `connection` until there may be capacity for its next request, which has `length` bytes.
    void standInLine(ClientConnection connection, int length) {
        inLine = true;
        requestThrottle.queue(connection, length > RequestThrottle.LARGE_BYTES && reservedBytes == 0 ? length : 0);
    }

    void leaveLine() {
        inLine = false;
    }

    /// Counts the request as in flight.
    ///
    /// @return whether it has waited too long and is to be rejected; buffered requests share the wait time of
    ///     the first
    boolean begin(int length, OpCode op) {
        requestThrottle.begin(length);
        reservedBytes = 0;
        int maxWaitMillis = requestThrottle.limits().maxWaitMillis();
        boolean late = maxWaitMillis > 0
                && waitingSinceNanos != 0
                && System.nanoTime() - waitingSinceNanos > TimeUnit.MILLISECONDS.toNanos(maxWaitMillis)
                && op != OpCode.PING
                && op != OpCode.CLOSE_SESSION;
        waitingSinceNanos = 0;
        if (late) {
            requestThrottle.refused();
        }
        return late;
    }

    /// A request of this length has been answered.
    void answered(int length, long answerBytes) {
        expectedAnswerBytes = Math.max(answerBytes, expectedAnswerBytes - expectedAnswerBytes / 8);
        requestThrottle.exchanged(length + answerBytes);
        requestThrottle.end(length);
    }

    /// Releases the capacity of a closed connection.
    ///
    /// @param abandoned the lengths of its unanswered requests
    void giveUp(int... abandoned) {
        requestThrottle.leave(reservedBytes);
        reservedBytes = 0;
        for (int length : abandoned) {
            requestThrottle.end(length);
        }
    }
}
