package io.quorate.transport.clients;

import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/// What all connections together may have under way. A connection whose next request finds no room stands in line
/// here, is not read from meanwhile, and is woken when there may be room again. For all event loops.
final class RequestThrottle {
    /// What is longer has to find room before it is read as a whole.
    static final int LARGE_BYTES = 64 << 10;

    /// Shorter requests are bounded by their number alone, which costs them nothing.
    private static final int SMALL_BYTES = 1 << 10;

    /// Each answer makes a little room only, and whoever finds none goes to the end of the line again.
    private static final int WOKEN_AT_ONCE = 16;

    /// So many requests may be under way whatever they are about.
    private static final int MANY = 1000;

    /// Until it is known better.
    private static final long FIRST_USUAL_BYTES = 64 << 10;

    /// How many exchanges it takes until {@link #usualBytes} follows.
    private static final int MEMORY_EXCHANGES = 64;

    private volatile TransportSettings.Requests limits;
    private final long exchangesLimit;
    private final long largeLimit;
    private final AtomicInteger underWay;
    private final AtomicLong reserved = new AtomicLong();

    /// Of the requests in flight that are neither small nor have reserved room.
    private final AtomicLong mediumBytes = new AtomicLong();

    private final AtomicLong large = new AtomicLong();
    private final ConcurrentLinkedQueue<ClientConnection> line = new ConcurrentLinkedQueue<>();
    private final AtomicInteger inLine = new AtomicInteger();
    private final AtomicLong waits = new AtomicLong();
    private final AtomicLong refused = new AtomicLong();

    /// What a request and its answer took together, lately and on average. If two event loops write at a time, one of
    /// them is not heard, and the next will be.
    private volatile long usualBytes = FIRST_USUAL_BYTES;

    /// @param underWay how many requests are, from all clients together
    RequestThrottle(TransportSettings settings, AtomicInteger underWay) {
        this.limits = settings.requests();
        this.exchangesLimit = settings.memory().output() / 2;
        this.largeLimit = settings.memory().largeRequests();
        this.underWay = underWay;
    }

    /// Goes by other limits from now on.
    void limit(TransportSettings.Requests next) {
        limits = next;
        wake();
    }

    TransportSettings.Requests limits() {
        return limits;
    }

    /// Whether connections with a request under way have to wait for its answer: there are as many as the operator
    /// allows, or more than there is memory for, as they are or if they are like the last ones.
    boolean isBusy() {
        int outstanding = underWay.get();
        return outstanding > limits.outstanding()
                || mediumBytes.get() > exchangesLimit
                || (outstanding > MANY && outstanding * usualBytes > exchangesLimit);
    }

    /// A request and its answer took so many bytes.
    void exchanged(long bytes) {
        long usual = usualBytes;
        long next = usual + (bytes - usual) / MEMORY_EXCHANGES;
        if (next != usual) {
            usualBytes = next;
        }
    }

    /// Whether every request has to wait.
    boolean isFull() {
        return limits.throttle() > 0 && underWay.get() >= limits.throttle();
    }

    /// Takes room for a large request that is about to arrive. There is always room for one.
    boolean reserve(int bytes) {
        while (true) {
            long now = reserved.get();
            if (now > 0 && now + bytes > largeLimit) {
                return false;
            }
            if (reserved.compareAndSet(now, now + bytes)) {
                return true;
            }
        }
    }

    /// A request that arrived or was to arrive is under way no more.
    void leave(int bytes) {
        if (bytes > LARGE_BYTES) {
            reserved.addAndGet(-bytes);
        }
    }

    /// A request of this length is in flight from now on.
    void begin(int bytes) {
        if (isMedium(bytes)) {
            mediumBytes.addAndGet(bytes);
        }
        beginLarge(bytes);
    }

    /// A request that has begun is in flight no more.
    void end(int bytes) {
        if (isMedium(bytes)) {
            mediumBytes.addAndGet(-bytes);
        }
        leave(bytes);
        endLarge(bytes);
    }

    private static boolean isMedium(int bytes) {
        return bytes > SMALL_BYTES && bytes <= LARGE_BYTES;
    }

    // ---- the operator's limit on large requests

    /// Whether a request of this size would be one too many.
    boolean exceedsLarge(int bytes) {
        TransportSettings.Large operators = limits.large();
        return isLarge(bytes) && large.get() + bytes > operators.maxBytes();
    }

    private void beginLarge(int bytes) {
        if (isLarge(bytes)) {
            large.addAndGet(bytes);
        }
    }

    private void endLarge(int bytes) {
        if (isLarge(bytes)) {
            large.addAndGet(-bytes);
        }
    }

    private boolean isLarge(int bytes) {
        int threshold = limits.large().thresholdBytes();
        return threshold >= 0 && bytes > threshold;
    }

    // ---- the line

    /// Lets `connection` wait for room; it is woken once, and may have to wait again.
    ///
    /// @param bytes what it needs room for; 0 if it waits for others' answers
    void queue(ClientConnection connection, int bytes) {
        waits.incrementAndGet();
        line.add(connection);
        inLine.incrementAndGet();
        long now = reserved.get();
        if (!isFull() && (now == 0 || now + bytes <= largeLimit)) {
            // Room was made while it was looking for some.
            wake();
        }
    }

    /// There may be room: wakes as many as may find some.
    void wake() {
        int waiting = inLine.get();
        if (waiting == 0) {
            return;
        }
        int room = limits.throttle() > 0 ? limits.throttle() - underWay.get() : WOKEN_AT_ONCE;
        for (int i = 0; i < Math.min(Math.min(waiting, room), WOKEN_AT_ONCE); i++) {
            ClientConnection next = line.poll();
            if (next == null) {
                return;
            }
            inLine.decrementAndGet();
            next.wake();
        }
    }

    // ---- being looked at

    /// How often a connection has had to wait.
    long waits() {
        return waits.get();
    }

    void refused() {
        refused.incrementAndGet();
    }

    /// How many requests were refused because they had waited too long.
    long refusals() {
        return refused.get();
    }
}
