package io.quorate.admin.conditions;

import io.quorate.model.Sentence;
import org.jspecify.annotations.Nullable;

/// Something that needs an operator's attention.
///
/// @param kind the id of a {@link ConditionKind}; a server of a later release may report others
/// @param sentence what is wrong, with the values. Like `advice`, it names no znode, client or file
/// @param advice what to do
/// @param detail the znodes, clients or files concerned; null if there are none
/// @param sinceMillis when it was first seen, in Unix time
public record Condition(
        String kind,
        Severity severity,
        Sentence sentence,
        Sentence advice,
        @Nullable Sentence detail,
        long sinceMillis) {
    public boolean is(ConditionKind other) {
        return kind.equals(other.id());
    }

    public Condition withDetail(Sentence other) {
        return new Condition(kind, severity, sentence, advice, other, sinceMillis);
    }

    /// For a reader that may not see znodes, clients or files.
    public Condition withoutDetail() {
        return detail == null ? this : withDetail(Sentence.of("For details, see the server's log or its console."));
    }

    /// For a reader that may not see the names of logins.
    public Condition withoutLogins() {
        return detail != null && detail.values().size() == 1 && detail.values().getFirst() instanceof ClientList clients
                ? withDetail(clients.withoutLogins().sentence())
                : this;
    }

    /// The sentence and the detail, in English.
    public String description() {
        return detail == null ? sentence.toString() : sentence + " " + detail;
    }

    Condition since(long millis) {
        return new Condition(kind, severity, sentence, advice, detail, millis);
    }
}
