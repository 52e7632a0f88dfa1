package io.quorate.admin.conditions;

import io.quorate.model.Sentence;
import io.quorate.replica.Impasse;
import io.quorate.replica.Rejoin;
import io.quorate.replica.Rejoining;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Whether servers wait for a leader's data, and whether they can get it. An empty server may be new, so no text says
/// that data was lost.
public record RejoiningCheck(Supplier<Rejoining> state, Supplier<@Nullable Impasse> impasses)
        implements ConditionCheck {

    @Override
    public List<Condition> evaluate() {
        Impasse impasse = impasses.get();
        if (impasse != null && impasse.cause() == Impasse.Cause.OTHER_HISTORY) {
            return List.of(ConditionKind.REJOINING.with(
                    Sentence.of(
                            "Servers with writes of another history wait, and serve no clients: %s.",
                            Amounts.list(impasse.servers())),
                    ImpasseAdvice.of(impasse)));
        }
        Rejoining now = state.get();
        if (now.lacksQuorum()) {
            return List.of(
                    ConditionKind.REJOINING_WITHOUT_QUORUM.with(
                            Sentence.of(
                                    "No leader can be elected: without the voters that are empty or rejoining (%s), there is no quorum.",
                                    Amounts.list(now.servers())),
                            adviceOr(
                                    Sentence.of(
                                            "Start all voters, and bring back any data directories that are missing. If they are lost for good, stop the server with the newest data and run quorate recover there."))));
        }
        Sentence sentence = switch (now.reason()) {
            case EMPTY -> Sentence.of("This server is new or has lost its data, and is rejoining.");
            case DAMAGED -> Sentence.of("This server has damaged files, and is rejoining.");
            case SUPERSEDED ->
                Sentence.of("This server has a history that the ensemble has abandoned, and is rejoining.");
            case OUTDATED -> Sentence.of("This server was started on an older copy of its data, and is rejoining.");
            case NONE ->
                now.servers().size() == 1
                        ? Sentence.of(
                                "Server %s is rejoining: it waits for the leader's data.",
                                now.servers().getFirst())
                        : Sentence.of(
                                "Servers %s are rejoining: they wait for the leader's data.",
                                Amounts.list(now.servers()));
        };
        if (now.reason() == Rejoin.NONE && now.servers().isEmpty()) {
            return impasse != null && impasse.cause() == Impasse.Cause.SERVES_ALONE
                    ? List.of(ConditionKind.REJOINING.with(
                            Sentence.of("Server %s serves apart from the other voters.", impasse.survivor()),
                            ImpasseAdvice.of(impasse)))
                    : List.of();
        }
        return List.of(
                ConditionKind.REJOINING.with(
                        sentence,
                        adviceOr(
                                Sentence.of(
                                        "Keep the other voters running. A rejoining server does not vote until they have a leader and it has that leader's data."))));
    }

    private Sentence adviceOr(Sentence usual) {
        Impasse impasse = impasses.get();
        return impasse == null ? usual : ImpasseAdvice.of(impasse);
    }
}
