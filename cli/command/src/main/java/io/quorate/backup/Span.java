package io.quorate.backup;

import io.quorate.admin.Fields;
import io.quorate.command.PointInTime;
import io.quorate.model.Zxid;
import java.time.Instant;

/// A range of a history in which any point in time can be restored. Both ends are inclusive.
///
/// @param first the zxid of the first state
/// @param fromMillis the earliest time at which the ensemble is known to have been in the first state, in
///     milliseconds since 1970
/// @param last the zxid of the last state
/// @param untilMillis the latest time at which it is known to have been in the last state
public record Span(Zxid first, long fromMillis, Zxid last, long untilMillis) {
    /// One state at one time.
    static Span at(Zxid zxid, long millis) {
        return new Span(zxid, millis, zxid, millis);
    }

    Span extendedTo(Zxid zxid, long millis) {
        return new Span(first, fromMillis, Zxid.max(last, zxid), Math.max(untilMillis, millis));
    }

    Span since(long millis) {
        return new Span(first, Math.min(fromMillis, millis), last, untilMillis);
    }

    boolean beginsAfter(PointInTime moment) {
        return !moment.includes(first, fromMillis);
    }

    boolean endsBefore(PointInTime moment) {
        return !moment.isReachedBy(last, untilMillis);
    }

    Fields fields() {
        return new Fields()
                .with("first", first)
                .with("from", Instant.ofEpochMilli(fromMillis))
                .with("last", last)
                .with("until", Instant.ofEpochMilli(untilMillis));
    }

    String beginning() {
        return Instant.ofEpochMilli(fromMillis) + " (" + first + ")";
    }

    String end() {
        return Instant.ofEpochMilli(untilMillis) + " (" + last + ")";
    }

    @Override
    public String toString() {
        return "from " + beginning() + " to " + end();
    }
}
