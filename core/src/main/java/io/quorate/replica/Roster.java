package io.quorate.replica;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.Lineage;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/// What a server remembers about its ensemble across restarts.
///
/// @param memoryLimits this server's memory limit in bytes, if it is in force. Release 0.3.0 saved those of the others
/// @param lastBackupMillis when the latest backup was taken, since 1970; 0 if none is known
/// @param joinedMillis when this server last joined a leader after a start, since 1970; 0 if unknown
public record Roster(Lineage lineage, Map<ServerId, Long> memoryLimits, long lastBackupMillis, long joinedMillis) {
    public static final Roster EMPTY = of(Lineage.NONE);

    public Roster {
        memoryLimits = Collections.unmodifiableMap(new TreeMap<>(memoryLimits));
    }

    public static Roster of(Lineage lineage) {
        return new Roster(lineage, Map.of(), 0, 0);
    }

    public Roster withLineage(Lineage other) {
        return new Roster(other, memoryLimits, lastBackupMillis, joinedMillis);
    }
}
