package io.quorate.storage.log;

import io.quorate.model.Zxid;
import java.util.ArrayDeque;

/// Where some of the latest records begin, so that a truncation need not read a log file from its start.
public final class RecentOffsets {
    private static final int DISTANCE_BYTES = 1 << 20;

    /// Covers more than the txns that can be in flight.
    private static final int MAX_POSITIONS = 256;

    private record Position(Zxid zxid, long offset) {}

    private final ArrayDeque<Position> positions = new ArrayDeque<>();
    private long bytesSinceLast;

    /// Records of this size are written at `offset` of the newest file. The first has `zxid`.
    void onWrite(Zxid zxid, long offset, long bytes) {
        if (bytesSinceLast >= DISTANCE_BYTES) {
            bytesSinceLast = 0;
            if (positions.size() == MAX_POSITIONS) {
                positions.removeFirst();
            }
            positions.add(new Position(zxid, offset));
        }
        bytesSinceLast += bytes;
    }

    /// The offset of a record that is not after `zxid`; 0 if none is known.
    ///
    /// @param file the newest file that does not begin after `zxid`
    public long before(Zxid zxid, LogFile file) {
        for (Position position : positions.reversed()) {
            if (position.zxid().isAtMost(zxid)) {
                return position.zxid().isAfter(file.first()) ? position.offset() : 0;
            }
        }
        return 0;
    }

    void clear() {
        positions.clear();
    }
}
