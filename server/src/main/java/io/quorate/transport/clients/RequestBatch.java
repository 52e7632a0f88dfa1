package io.quorate.transport.clients;

import io.quorate.protocol.JuteReader;
import io.quorate.replica.Event;
import io.quorate.transport.Inbox;
import io.quorate.transport.accounts.RequestScheduler.Sender;
import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// The requests that one connection passes to the replica in one turn. They share one timestamp, one post
/// and one update of the requests in flight: a clock read and a lock for each would cost a tenth of a short
/// request's time. One instance per event loop.
final class RequestBatch {
    /// Longer frames get their own array.
    private static final int MAX_RETAINED_BYTES = 256 << 10;

    /// The number of unanswered requests of all clients.
    private final AtomicInteger inFlight;

    /// Null until the turn has an event.
    private @Nullable ArrayDeque<Event.FromClient> events;

    private long atNanos;
    private boolean countsEach;

    /// The requests of this turn that are not in {@link #inFlight} yet.
    private int uncounted;

    private @Nullable Sender sender;
    private int writes;
    private long bytes;

    /// Reused for each frame; the decoder copies the data that it keeps.
    private byte[] frame = new byte[4096];

    RequestBatch(AtomicInteger inFlight) {
        this.inFlight = inFlight;
    }

    /// @param nearLimit whether this turn may reach a limit on the requests in flight, so that each must count at once
    void begin(boolean nearLimit) {
        countsEach = nearLimit;
        atNanos = System.nanoTime();
    }

    long atNanos() {
        return atNanos;
    }

    /// Takes the next frame of `incoming`, which must be complete. The result is valid until the next call.
    JuteReader frame(IncomingFrames incoming, int length) {
        byte[] target = frame;
        if (target.length < length) {
            target = new byte[Math.max(length, Math.min(2 * target.length, MAX_RETAINED_BYTES))];
            frame = target.length <= MAX_RETAINED_BYTES ? target : frame;
        }
        incoming.take(length, target);
        return new JuteReader(target, 0, length);
    }

    /// Adds a request or a handshake, which is in flight from now on.
    void add(Event.FromClient event, Sender from, boolean isWrite, int length) {
        if (events == null) {
            events = new ArrayDeque<>();
            sender = from;
            writes = 0;
            bytes = 0;
        }
        events.add(event);
        writes += isWrite ? 1 : 0;
        bytes += length;
        if (countsEach) {
            inFlight.incrementAndGet();
        } else {
            uncounted++;
        }
    }

    void dispatch(Inbox inbox) {
        ArrayDeque<Event.FromClient> turn = events;
        if (turn != null && sender != null) {
            events = null;
            inFlight.addAndGet(uncounted);
            uncounted = 0;
            sender.account().onRequests(turn, writes, bytes);
            inbox.postTurn(turn, sender, atNanos);
        }
    }
}
