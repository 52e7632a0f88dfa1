package io.quorate.admin.conditions;

import io.quorate.model.Sentence;
import io.quorate.model.Zxid;
import io.quorate.replica.Impasse;

/// What the voters wait for, the command that ends the wait, and what that command loses.
public final class ImpasseAdvice {
    private ImpasseAdvice() {}

    public static Sentence of(Impasse impasse) {
        String servers = Amounts.list(impasse.servers());
        return switch (impasse.cause()) {
            case ABSENT_VOTERS ->
                Sentence.of(
                        "Start the missing voters (%s): they may have writes that the others lack. If they are lost for good, %s",
                        servers, command(impasse));
            case DIFFERENT_HISTORIES ->
                Sentence.of("Servers %s have writes of different histories. Run quorate rejoin for all sides but one.", servers);
            case DAMAGED_FILES ->
                Sentence.of(
                        "The newest data is in damaged files. To go on from what can be read, %s", command(impasse));
            case OTHER_HISTORY -> Sentence.of("Run quorate rejoin for the servers %s.", servers);
            case SERVES_ALONE ->
                Sentence.of("Server %s serves as the only voter. Give it the ensemble's member list, and restart it.", servers);
            case WRONG_TREE ->
                Sentence.of(
                        "This server's znodes differ from its last leader's, so it does not lead. Start the other voters. To let it lead with what its files contain, restart it.");
            case NO_HISTORY ->
                Sentence.of(
                        "No voter has a history with which it may lead. If an observer has the data, stop it, and run quorate recover ZOO_CFG there. Otherwise bring the data directories back, or %s",
                        command(impasse));
        };
    }

    private static Sentence command(Impasse impasse) {
        return impasse.last().equals(Zxid.ZERO)
                ? Sentence.of(
                        "stop server %s, run quorate recover ZOO_CFG --keep-members --allow-empty there, and start it. The ensemble then has no znodes.",
                        impasse.survivor())
                : Sentence.of(
                        "stop server %s, run quorate recover ZOO_CFG --keep-members there, and start it. Writes after zxid %s are then lost.",
                        impasse.survivor(), impasse.last());
    }
}
