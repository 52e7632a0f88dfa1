package io.quorate.storage.log;

import io.quorate.model.Zxid;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Describes one log file, intact or not.
///
/// @param nameZxid the zxid in the file name
/// @param previous the last zxid before this file; {@link Zxid#ZERO} if the header does not have it
/// @param first the zxid of the first readable record; empty if there is none
/// @param validBytes the offset after the last readable record; 0 if the header is unreadable
/// @param tail what follows that offset
/// @param problem why there is no record at that offset
/// @param jumps the places where a record does not follow the previous one
public record LogSummary(
        Path file,
        Zxid nameZxid,
        long sizeBytes,
        Zxid previous,
        Optional<Zxid> first,
        Optional<Zxid> last,
        long records,
        long validBytes,
        LogTail tail,
        String problem,
        List<Jump> jumps) {
    public LogSummary {
        jumps = List.copyOf(jumps);
    }

    /// Two adjacent records whose zxids are not consecutive.
    ///
    /// @param offset the offset of the second record
    public record Jump(long offset, Zxid before, Zxid after) {
        /// Whether the zxid repeats or decreases; otherwise txns are missing.
        public boolean isBackwards() {
            return after.isAtMost(before);
        }
    }
}
