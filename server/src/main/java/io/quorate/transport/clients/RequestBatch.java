package io.quorate.transport.clients;

import io.quorate.protocol.JuteReader;
import io.quorate.replica.Event;
import io.quorate.transport.Inbox;
import java.util.ArrayList;
import java.util.List;

/// The requests that one connection passes to the replica in one turn. They share one timestamp and one post: a
/// clock read and a lock for each would cost a tenth of a short request's time. One instance per event loop.
final class RequestBatch {
    /// Longer frames get their own array.
    private static final int MAX_RETAINED_BYTES = 256 << 10;

    private final List<Event> events = new ArrayList<>();
    private long atNanos;

    /// Reused for each frame; the decoder copies the data that it keeps.
    private byte[] frame = new byte[4096];

    void begin() {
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

    void add(Event event) {
        events.add(event);
    }

    void dispatch(Inbox inbox) {
        if (!events.isEmpty()) {
            inbox.post(events);
            events.clear();
        }
    }
}
