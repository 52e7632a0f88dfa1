package io.quorate.admin.conditions;

import static io.quorate.admin.conditions.Severity.CRITICAL;
import static io.quorate.admin.conditions.Severity.NOTE;
import static io.quorate.admin.conditions.Severity.WARNING;

import io.quorate.model.Sentence;
import java.util.List;
import java.util.Locale;

/// Every condition that a server can report, the most severe first. Ids and severities are stable, as alert
/// rules depend on them.
///
/// A kind that scripts wait for, such as a voter's return, ends without delay.
public enum ConditionKind {
    REJOINING_WITHOUT_QUORUM(CRITICAL, 3, 0),
    DISK_STALLED(CRITICAL, 0, 0),
    NOT_SERVING(CRITICAL, 3, 0),
    HEAP_FULL(CRITICAL, 0, 5),
    CERTIFICATE_EXPIRED(CRITICAL, 0, 0),
    WRITES_LOST(CRITICAL, 0, 0),
    DIGEST_MISMATCH(CRITICAL, 0, 0),
    NO_SPARE_VOTER(WARNING, 5, 0),
    VOTER_MISSING(WARNING, 5, 0),
    SERVER_LAGGING(WARNING, 10, 5),
    REJOINING(WARNING, 3, 0),
    ELECTION_AT_RISK(WARNING, 10, 0),
    HEAP_LOW(WARNING, 0, 5),
    DISK_LOW(WARNING, 0, 0),
    SNAPSHOT_FAILED(WARNING, 0, 0),
    PURGE_FAILED(WARNING, 0, 0),
    DAMAGED_FILE(WARNING, 0, 0),
    SLOW_FLUSHES(WARNING, 0, 30),
    CERTIFICATE_EXPIRING(WARNING, 0, 0),
    COUNTER_HIGH(WARNING, 0, 0),
    BACKUP_OLD(WARNING, 0, 0),
    CLIENT_REFUSED(WARNING, 0, 0),
    CLIENT_LIMITED(NOTE, 0, 0),
    DAMAGE_HEALED(NOTE, 0, 0),
    CLIENT_LOAD(NOTE, 3, 30),
    CLIENT_WATCHES(NOTE, 0, 30),
    CLIENT_EPHEMERALS(NOTE, 0, 30);

    private final Severity severity;
    private final int beginSeconds;
    private final int endSeconds;

    ConditionKind(Severity severity, int beginSeconds, int endSeconds) {
        this.severity = severity;
        this.beginSeconds = beginSeconds;
        this.endSeconds = endSeconds;
    }

    /// The name in JSON and in metrics.
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    public Severity severity() {
        return severity;
    }

    /// How long the cause must last before the condition begins.
    public int beginSeconds() {
        return beginSeconds;
    }

    /// How long the cause must be absent before the condition ends.
    public int endSeconds() {
        return endSeconds;
    }

    /// The four-letter words that show the same sort of thing as the detail: znodes, clients or files.
    public List<String> wordsWithDetail() {
        return switch (this) {
            case HEAP_FULL, HEAP_LOW, COUNTER_HIGH -> List.of("hotp", "dump", "wchc", "wchp");
            case CLIENT_REFUSED, CLIENT_LIMITED, CLIENT_LOAD, CLIENT_WATCHES, CLIENT_EPHEMERALS ->
                List.of("cons", "load");
            default -> List.of("conf");
        };
    }

    public Condition with(Sentence sentence, Sentence advice) {
        return new Condition(id(), severity, sentence, advice, null, 0);
    }
}
