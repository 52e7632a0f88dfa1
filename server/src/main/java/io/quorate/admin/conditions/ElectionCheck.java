package io.quorate.admin.conditions;

import io.quorate.model.Sentence;
import java.util.List;
import java.util.function.Supplier;

/// Reports why this server might not get through an election.
public record ElectionCheck(Supplier<List<String>> risks) implements ConditionCheck {
    @Override
    public List<Condition> evaluate() {
        return risks.get().stream()
                .limit(1)
                .map(risk -> ConditionKind.ELECTION_AT_RISK
                        .with(
                                Sentence.of("This server might not get through an election."),
                                Sentence.of(
                                        "Repair the cause before you stop a server. Until then, a silent leader is replaced only after syncLimit."))
                        .withDetail(Sentence.of("Cause: %s.", risk)))
                .toList();
    }
}
