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
                impasse.last().equals(Zxid.ZERO)
                        ? Sentence.of(
                                "The ensemble waits for all its voters, because those that run have no data. That is normal at the first start. Start the missing voters (%s). Only if they will never run, %s",
                                servers, command(impasse))
                        : Sentence.of(
                                "Start the missing voters (%s): they may have writes that the others lack. If they are lost for good, %s",
                                servers, command(impasse));
            case DIFFERENT_HISTORIES ->
                Sentence.of(
                        "Servers %s have writes of different histories. Stop the server whose data you need, run quorate recover ZOO_CFG --keep-members there, and start it. The other histories are kept aside, and are no longer served.",
                        servers);
            case DAMAGED_FILES ->
                Sentence.of(
                        "The newest data is in damaged files. To go on from what can be read, %s", command(impasse));
            case FORKED ->
                Sentence.of(
                        "Choose which data to keep. To keep the ensemble's data, stop the waiting servers (%s), move their version-2 aside in dataDir and dataLogDir, and start them with the ensemble's configuration. To keep the data of a waiting voter, do that on all other servers.",
                        servers);
            case RECOVERED_ALONE ->
                Sentence.of(
                        "Server %s was recovered, and serves as the only voter. To let the other servers join, put its zoo.cfg.before-recovery-EPOCH back as zoo.cfg, and restart it.",
                        servers);
            case SERVES_ALONE ->
                Sentence.of(
                        "Server %s serves as the only voter, with all writes of this server and later ones. To add this server again, stop it, move its version-2 aside in dataDir and dataLogDir, start it, and run reconfig -add. To go on without the later writes, stop server %s.",
                        servers, servers);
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
