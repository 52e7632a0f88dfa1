package io.quorate.transport.clients;

import io.quorate.transport.accounts.ClientAccount;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/// Limits the requests in flight over all connections. A connection without capacity for its next request waits
/// in a queue, is not read meanwhile, and is woken when capacity may be free. Thread-safe.
final class RequestThrottle {
    /// A longer request must reserve memory before it is read completely.
    static final int LARGE_BYTES = 64 << 10;

    /// Shorter requests are limited only by count, which needs no extra accounting.
    static final int SMALL_BYTES = 1 << 10;

    /// Each reply frees little capacity, and a connection that finds none goes back to the end of the queue.
    private static final int MAX_WAKEUPS = 16;

    /// Up to this many requests may be in flight regardless of the average size.
    private static final int ALWAYS_ALLOWED_REQUESTS = 1000;

    /// The initial estimate of {@link #averageBytes}.
    private static final long INITIAL_AVERAGE_BYTES = 64 << 10;

    /// The window of the moving average {@link #averageBytes}, in requests.
    private static final int AVERAGE_WINDOW = 64;

    private volatile TransportSettings.Requests limits;
    private final long exchangesLimit;
    private final long mediumLimit;
    private final long largeLimit;
    private final AtomicInteger inFlight;
    private final AtomicLong reserved = new AtomicLong();

    /// The total size of the requests in flight that are neither small nor large.
    private final AtomicLong mediumBytes = new AtomicLong();

    private final AtomicLong large = new AtomicLong();
    private final ConcurrentLinkedQueue<Runnable> waitQueue = new ConcurrentLinkedQueue<>();
    private final AtomicInteger waitingCount = new AtomicInteger();
    private final AtomicLong waits = new AtomicLong();
    private final AtomicLong refused = new AtomicLong();

    /// The moving average of the size of a request plus its reply. Concurrent updates may be lost, which is harmless.
    private volatile long averageBytes = INITIAL_AVERAGE_BYTES;

    /// @param inFlight the number of unanswered requests of all clients
    RequestThrottle(TransportSettings settings, AtomicInteger inFlight) {
        this.limits = settings.requests();
        this.exchangesLimit = settings.memory().output() / 2;
        this.largeLimit = settings.memory().largeRequests();
        this.mediumLimit = Math.min(exchangesLimit, largeLimit);
        this.inFlight = inFlight;
    }

    /// Applies new limits.
    void setLimits(TransportSettings.Requests next) {
        limits = next;
        wake();
    }

    TransportSettings.Requests limits() {
        return limits;
    }

    /// Whether connections with a request in flight must wait for its reply. That is so if the configured limit
    /// is exceeded, or if the actual or estimated size of the requests exceeds the memory limit.
    boolean isBusy() {
        return isBusyWith(inFlight.get(), mediumBytes.get());
    }

    /// A client with a small part of the requests in flight may exceed the limits by a quarter. Otherwise one with many
    /// connections would leave it one request per connection.
    ///
    /// @param ofConnection the requests of the asking connection, of which the account may not know all yet
    boolean isBusyFor(ClientAccount account, int ofConnection) {
        if (!isBusy()) {
            return false;
        }
        int all = inFlight.get();
        return Math.max(ofConnection, account.inFlight()) > all / 8
                || isBusyWith(all - all / 5, mediumBytes.get() * 4 / 5);
    }

    /// Whether `more` requests could reach a limit on the number of requests in flight. With the throttle they always
    /// could, as other event loops add requests at the same time.
    boolean isNearLimit(int more) {
        return limits.throttle() > 0 || isBusyWith(inFlight.get() + more, mediumBytes.get());
    }

    private boolean isBusyWith(int outstanding, long bytes) {
        return outstanding > limits.outstanding()
                || bytes > mediumLimit
                || (outstanding > ALWAYS_ALLOWED_REQUESTS && outstanding * averageBytes > exchangesLimit);
    }

    /// Records the total size of some requests and their replies.
    void recordExchanges(int count, long bytes) {
        long average = averageBytes;
        long next = average + (bytes - count * average) / Math.max(AVERAGE_WINDOW, count);
        if (next != average) {
            averageBytes = next;
        }
    }

    /// Whether every request has to wait.
    boolean isFull() {
        return limits.throttle() > 0 && inFlight.get() >= limits.throttle();
    }

    /// Reserves memory for a large request that is arriving. One request is always allowed, whatever its size.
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

    /// Releases the reservation of a large request, whether or not it has arrived completely.
    void releaseReservation(int bytes) {
        if (bytes > LARGE_BYTES) {
            reserved.addAndGet(-bytes);
        }
    }

    /// Counts a request as in flight.
    void begin(int bytes) {
        count(bytes, bytes);
    }

    /// Counts a request as no longer in flight.
    void end(int bytes) {
        count(bytes, -bytes);
        releaseReservation(bytes);
    }

    /// Changes the totals that a request of this size belongs to.
    private void count(int bytes, int change) {
        if (bytes > SMALL_BYTES && bytes <= LARGE_BYTES) {
            mediumBytes.addAndGet(change);
        }
        if (isLarge(bytes)) {
            large.addAndGet(change);
        }
    }

    /// Counts memory that requests in flight take beyond their own bytes; negative to release it.
    void addOverhead(long bytes) {
        mediumBytes.addAndGet(bytes);
    }

    // ---- the configured limit on large requests

    /// Whether a request of this size would exceed `largeRequestMaxBytes`.
    boolean exceedsLarge(int bytes) {
        TransportSettings.Large configured = limits.large();
        return isLarge(bytes) && large.get() + bytes > configured.maxBytes();
    }

    private boolean isLarge(int bytes) {
        int threshold = limits.large().thresholdBytes();
        return threshold >= 0 && bytes > threshold;
    }

    // ---- the wait queue

    /// Queues a connection until capacity may be free. It is woken once, and may have to queue again.
    ///
    /// @param wakeUp resumes the connection; may run on any thread
    /// @param bytes the memory that it needs to reserve; 0 if it waits for replies to other requests
    void queue(Runnable wakeUp, int bytes) {
        waits.incrementAndGet();
        waitQueue.add(wakeUp);
        waitingCount.incrementAndGet();
        long now = reserved.get();
        if (!isFull() && (now == 0 || now + bytes <= largeLimit)) {
            // Capacity became free between the caller's check and the enqueue.
            wake();
        }
    }

    /// Wakes as many waiting connections as may find capacity.
    void wake() {
        int waiting = waitingCount.get();
        if (waiting == 0) {
            return;
        }
        int room = limits.throttle() > 0 ? limits.throttle() - inFlight.get() : MAX_WAKEUPS;
        for (int i = 0; i < Math.min(Math.min(waiting, room), MAX_WAKEUPS); i++) {
            Runnable next = waitQueue.poll();
            if (next == null) {
                return;
            }
            waitingCount.decrementAndGet();
            next.run();
        }
    }

    // ---- statistics

    /// How often a connection has had to wait.
    long waits() {
        return waits.get();
    }

    void countRefusal() {
        refused.incrementAndGet();
    }

    /// How many requests were rejected because they had waited too long.
    long refusals() {
        return refused.get();
    }
}
