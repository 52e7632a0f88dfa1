package io.quorate.storage.directory;

import io.quorate.model.ServerId;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// What a server remembers about its ensemble: the replica's `Roster`, on which storage must not depend.
///
/// @param recoveredEpoch the epoch with which the latest recovery began; 0 if there was none
/// @param formerMembers the voters that have had a leader's history since then
/// @param memoryLimits in bytes
/// @param birthMillis when the ensemble's history began; 0 if unknown
/// @param lastBackupMillis when the latest backup was taken; 0 if none is known
/// @param joinedMillis when this server last joined a leader after a start; 0 if unknown
public record StoredRoster(
        long recoveredEpoch,
        Set<ServerId> formerMembers,
        Map<ServerId, Long> memoryLimits,
        long birthMillis,
        long lastBackupMillis,
        long joinedMillis) {
    public static final StoredRoster EMPTY = new StoredRoster(0, Set.of(), Map.of(), 0);

    public StoredRoster {
        formerMembers = Set.copyOf(formerMembers);
        memoryLimits = Map.copyOf(memoryLimits);
    }

    public StoredRoster(
            long recoveredEpoch, Set<ServerId> formerMembers, Map<ServerId, Long> memoryLimits, long birthMillis) {
        this(recoveredEpoch, formerMembers, memoryLimits, birthMillis, 0, 0);
    }

    String text() {
        StringBuilder text = new StringBuilder("recoveredEpoch " + recoveredEpoch + "\nbirth " + birthMillis + "\n");
        new TreeSet<>(formerMembers).forEach(server -> text.append("member " + server.value() + "\n"));
        new TreeMap<>(memoryLimits)
                .forEach((server, bytes) -> text.append("memoryLimit " + server.value() + " " + bytes + "\n"));
        if (lastBackupMillis > 0) {
            text.append("lastBackup " + lastBackupMillis + "\n");
        }
        if (joinedMillis > 0) {
            text.append("joined " + joinedMillis + "\n");
        }
        return text.toString();
    }

    /// @throws NumberFormatException if a known line is malformed
    static StoredRoster parse(String text) {
        long recoveredEpoch = 0;
        long birthMillis = 0;
        long lastBackupMillis = 0;
        long joinedMillis = 0;
        Set<ServerId> members = new TreeSet<>();
        Map<ServerId, Long> limits = new TreeMap<>();
        for (String line : text.lines().toList()) {
            String[] words = line.split(" ", -1);
            switch (words[0]) {
                case "recoveredEpoch" -> recoveredEpoch = number(words, 1);
                case "birth" -> birthMillis = number(words, 1);
                case "lastBackup" -> lastBackupMillis = number(words, 1);
                case "joined" -> joinedMillis = number(words, 1);
                case "member" -> members.add(new ServerId(number(words, 1)));
                case "memoryLimit" -> limits.put(new ServerId(number(words, 1)), number(words, 2));
                default -> {
                    // A later release may add lines.
                }
            }
        }
        return new StoredRoster(recoveredEpoch, members, limits, birthMillis, lastBackupMillis, joinedMillis);
    }

    private static long number(String[] words, int index) {
        return Long.parseLong(index < words.length ? words[index] : "");
    }
}
