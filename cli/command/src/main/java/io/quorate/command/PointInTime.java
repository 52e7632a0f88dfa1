package io.quorate.command;

import io.quorate.model.Zxid;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A point in the history of an ensemble: a txn, a time, or its end.
///
/// @param zxid null if it is a time or the end
/// @param millis since 1970; null if it is a txn or the end
public record PointInTime(@Nullable Zxid zxid, @Nullable Long millis) {
    public static final PointInTime END = new PointInTime(null, null);

    private static final Pattern WITH_OFFSET = Pattern.compile("(Z|[+-]\\d\\d:\\d\\d)$");

    /// `0x10000002a`, `2026-12-19T22:00:00` in the time zone of this machine, the same with `Z` or `+01:00`, or `end`.
    ///
    /// @throws IllegalArgumentException with a message for the user
    public static PointInTime parse(String text) {
        if (text.equals("end")) {
            return END;
        }
        try {
            if (text.startsWith("0x")) {
                return new PointInTime(new Zxid(Long.parseUnsignedLong(text.substring(2), 16)), null);
            }
            // `date -Ins` has a comma before the fraction.
            String iso = text.replace(' ', 'T').replace(',', '.');
            Instant instant = WITH_OFFSET.matcher(iso).find()
                    ? OffsetDateTime.parse(iso).toInstant()
                    : LocalDateTime.parse(iso).atZone(ZoneId.systemDefault()).toInstant();
            return new PointInTime(null, instant.toEpochMilli());
        } catch (NumberFormatException | DateTimeException | ArithmeticException e) {
            throw new IllegalArgumentException(
                    "'" + text + "' is neither a zxid such as 0x10000002a, nor a time such as 2026-12-19T22:00:00,"
                            + " nor 'end'.",
                    e);
        }
    }

    /// The last point before this one.
    public PointInTime previous() {
        return new PointInTime(zxid == null ? null : new Zxid(zxid.value() - 1), millis == null ? null : millis - 1);
    }

    /// Whether a txn is not after this point.
    public boolean includes(Zxid txn, long txnMillis) {
        return (zxid == null || txn.isAtMost(zxid)) && (millis == null || txnMillis <= millis);
    }

    /// Whether a txn is not before this point; all txns are before the end.
    public boolean isReachedBy(Zxid txn, long txnMillis) {
        return !equals(END) && (zxid == null || !zxid.isAfter(txn)) && (millis == null || txnMillis >= millis);
    }

    @Override
    public String toString() {
        return zxid != null
                ? zxid.toString()
                : millis != null ? Instant.ofEpochMilli(millis).toString() : "its end";
    }
}
