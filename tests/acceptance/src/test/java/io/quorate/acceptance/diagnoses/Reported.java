package io.quorate.acceptance.diagnoses;

import io.quorate.acceptance.harness.Member;
import io.quorate.admin.conditions.Condition;
import io.quorate.admin.conditions.ConditionJson;
import io.quorate.admin.conditions.ConditionKind;
import io.quorate.harness.Eventually;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/// The conditions that a server reports.
final class Reported {
    /// Slow flushes are remembered for a minute and a half.
    private static final Duration LONGEST_END = Duration.ofMinutes(3);

    private Reported() {}

    static Optional<Condition> find(Member member, ConditionKind kind) throws IOException {
        return ConditionJson.parse(member.ask("cond")).orElseThrow().stream()
                .filter(condition -> condition.is(kind))
                .findFirst();
    }

    static String advice(Member member, ConditionKind kind) {
        return Eventually.yields(member + " reports " + kind, () -> find(member, kind))
                .advice()
                .toString();
    }

    static void awaitEnd(Member member, ConditionKind... kinds) {
        for (ConditionKind kind : kinds) {
            Eventually.holds(
                    kind + " ends", LONGEST_END, () -> find(member, kind).isEmpty());
        }
    }
}
