package io.quorate.admin.conditions;

import io.quorate.model.Sentence;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Reports why this server might not get through an election.
public record ElectionCheck(Supplier<Optional<Sentence>> risk) implements ConditionCheck {
    @Override
    public List<Condition> evaluate() {
        return risk.get().stream()
                .map(cause -> ConditionKind.ELECTION_AT_RISK
                        .with(
                                Sentence.of("This server might not get through an election."),
                                Sentence.of("Repair the cause before you stop a server."))
                        .withDetail(cause))
                .toList();
    }
}
