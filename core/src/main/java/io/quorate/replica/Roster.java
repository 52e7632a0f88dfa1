package io.quorate.replica;

import io.quorate.model.ServerId;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// What a server remembers about its ensemble across restarts.
///
/// @param recoveredEpoch the epoch with which the latest recovery began; 0 if there was none
/// @param enrolledVoters the voters that have had a leader's history since then. One that comes back empty has
/// lost it
/// @param memoryLimits this server's memory limit in bytes, if it is in force. Release 0.3.0 saved those of the others
/// @param historyId when the first leader of this history was elected, since 1970; 0 if unknown
/// @param lastBackupMillis when the latest backup was taken, since 1970; 0 if none is known
/// @param joinedMillis when this server last joined a leader after a start, since 1970; 0 if unknown
public record Roster(
        long recoveredEpoch,
        Set<ServerId> enrolledVoters,
        Map<ServerId, Long> memoryLimits,
        long historyId,
        long lastBackupMillis,
        long joinedMillis) {
    public static final Roster EMPTY = new Roster(0, Set.of(), Map.of(), 0, 0, 0);

    public Roster {
        enrolledVoters = Collections.unmodifiableSet(new TreeSet<>(enrolledVoters));
        memoryLimits = Collections.unmodifiableMap(new TreeMap<>(memoryLimits));
    }
}
