package io.quorate.protocol.peer;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.JuteReader;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.MalformedException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// How far the servers have come, as one server knows it. It is part of a {@link PeerReport}, and is kept on disk:
///
/// ```
/// int count, { long server, long zxid, long joinedMillis }..., int count, { long epoch, long after, long millis }...
/// ```
///
/// @param marks the last mark that each server has reported of itself
/// @param epochs how the latest epochs of this server's history began, oldest first
public record Progress(Map<ServerId, Mark> marks, List<EpochStart> epochs) {
    public static final Progress NONE = new Progress(Map.of(), List.of());

    private static final int ENTRY_BYTES = 3 * Long.BYTES;

    /// A point behind which a server's data directory never falls, unless it is replaced by an older copy.
    ///
    /// @param zxid its last committed txn, or the start of its epoch if that is later
    /// @param joinedMillis when its process first joined a leader; it rises with each start. 0 if unknown
    public record Mark(Zxid zxid, long joinedMillis) {
        public static final Mark NONE = new Mark(Zxid.ZERO, 0);

        /// It covers the whole epoch, so that a standalone server saves no further mark.
        public static Mark ofStandalone(long epoch) {
            return new Mark(new Zxid(Zxid.startOf(epoch + 1).value() - 1), 0);
        }
    }

    /// @param after the end of the history with which the epoch was established
    /// @param wallMillis when that was. It tells two epochs with the same number apart
    public record EpochStart(long epoch, Zxid after, long wallMillis) {
        /// Whether a history with this record lacks `txn`: a later epoch began without that txn, or the txn's
        /// epoch was established a second time.
        ///
        /// @param holders the records of a history that has the txn
        public boolean excludes(Zxid txn, List<EpochStart> holders) {
            return txn.epoch() == epoch
                    ? holders.stream().anyMatch(other -> other.epoch == epoch && !other.equals(this))
                    : txn.epoch() < epoch && txn.isAfter(after);
        }
    }

    public Progress {
        marks = Collections.unmodifiableMap(new TreeMap<>(marks));
        epochs = List.copyOf(epochs);
    }

    public Mark markOf(ServerId server) {
        return marks.getOrDefault(server, Mark.NONE);
    }

    public void write(JuteWriter out) {
        out.writeInt(marks.size());
        marks.forEach((server, mark) -> {
            out.writeLong(server.value());
            out.writeLong(mark.zxid().value());
            out.writeLong(mark.joinedMillis());
        });
        out.writeInt(epochs.size());
        for (EpochStart start : epochs) {
            out.writeLong(start.epoch());
            out.writeLong(start.after().value());
            out.writeLong(start.wallMillis());
        }
    }

    /// @throws MalformedException if the input ends early
    public static Progress read(JuteReader in) {
        Map<ServerId, Mark> marks = new TreeMap<>();
        for (int left = in.readCount(ENTRY_BYTES); left > 0; left--) {
            marks.put(new ServerId(in.readLong()), new Mark(new Zxid(in.readLong()), in.readLong()));
        }
        List<EpochStart> epochs = in.readVector(
                ENTRY_BYTES, entry -> new EpochStart(entry.readLong(), new Zxid(entry.readLong()), entry.readLong()));
        return new Progress(marks, epochs);
    }
}
