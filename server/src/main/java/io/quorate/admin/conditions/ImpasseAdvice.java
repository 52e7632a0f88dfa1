package io.quorate.admin.conditions;

import io.quorate.model.Sentence;
import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.Holding;
import io.quorate.replica.Impasse;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What the voters wait for, the command that ends the wait, and what that command loses.
public final class ImpasseAdvice {
    private ImpasseAdvice() {}

    public static Sentence of(Impasse impasse) {
        String servers = Amounts.list(impasse.servers());
        return switch (impasse.cause()) {
            case ABSENT_VOTERS -> absent(impasse, servers);
            case DIFFERENT_HISTORIES -> Sentence.of("%s %s", holdings(impasse), choices(impasse));
            case DAMAGED_FILES ->
                Sentence.of(
                        "The newest data is in damaged files. To go on from what can be read, %s", command(impasse));
            case OTHER_HISTORY ->
                Sentence.of(
                        "%s To keep the data that is served, run %s. To keep the data of a waiting server instead, stop it and all serving servers but one, run quorate recover ZOO_CFG on it, and follow the printed steps.",
                        holdings(impasse), rejoin(impasse.servers()));
            case SERVES_ALONE ->
                Sentence.of(
                        "Server %s serves as the only voter. To end that, put the ensemble's server.N lines back into its zoo.cfg, and restart it. After quorate recover, they are in its zoo.cfg.before-recovery-EPOCH.",
                        impasse.survivor());
            case WRONG_TREE ->
                Sentence.of(
                        "This server's znodes differ from its last leader's, so it does not lead. Start the other voters. To let it lead with what its files contain, restart it.");
            case NO_HISTORY ->
                Sentence.of(
                        "No voter has a history with which it may lead. If an observer has the data, stop it, and run quorate recover ZOO_CFG there. If this server was recovered, put its zoo.cfg.before-recovery-EPOCH back. Otherwise bring the data directories back, or %s",
                        command(impasse));
        };
    }

    private static Sentence absent(Impasse impasse, String servers) {
        if (!impasse.sides().isEmpty()) {
            return Sentence.of(
                    "Start the missing voters (%s): the running ones have different histories. %s If they are lost for good, stop the server whose data you need, run quorate recover ZOO_CFG --keep-members there, and start it.",
                    servers, holdings(impasse));
        }
        return impasse.last().equals(Zxid.ZERO)
                ? Sentence.of(
                        "The ensemble waits for all its voters, because those that run have no data. That is normal at the first start. Start the missing voters (%s). Only if they will never run, %s",
                        servers, command(impasse))
                : Sentence.of(
                        "Start the missing voters (%s): they may have writes that the others lack. If they run, give them the same server.N lines. If they are lost for good, %s",
                        servers, command(impasse));
    }

    /// What each side holds. The impasse must have sides.
    public static Sentence holdings(Impasse impasse) {
        List<Sentence> all = new ArrayList<>();
        for (Impasse.Side side : impasse.sides()) {
            boolean serves = all.isEmpty() && impasse.cause() == Impasse.Cause.OTHER_HISTORY;
            Sentence servers = side.servers().size() == 1
                    ? Sentence.of("server %s", side.servers().getFirst())
                    : Sentence.of("servers %s", Amounts.list(side.servers()));
            // ZooKeeper shows only the zxid with which its leader was elected.
            Sentence served = side.holding().znodes() == 0
                    ? Sentence.of("no details were reported; see quorate status --all")
                    : holding(side.holding());
            all.add(
                    serves
                            ? Sentence.of("The served data, on %s: %s.", servers, served)
                            : Sentence.of("The data that waits on %s: %s.", servers, holding(side.holding())));
        }
        return joined(all.stream());
    }

    private static Sentence holding(Holding holding) {
        var zxid = new Changing(holding.lastWrite().toString());
        if (holding.znodes() == 0) {
            return Sentence.of("txns up to zxid %s", zxid);
        }
        var znodes = new Changing(Amounts.count(holding.znodes()));
        if (holding.lastWriteMillis() == 0) {
            return Sentence.of("%s znodes, last write at zxid %s", znodes, zxid);
        }
        Instant time = Instant.ofEpochMilli(holding.lastWriteMillis()).truncatedTo(ChronoUnit.SECONDS);
        return Sentence.of("%s znodes, last write at %s (zxid %s)", znodes, new Changing(time.toString()), zxid);
    }

    private static Sentence choices(Impasse impasse) {
        return joined(impasse.sides().stream()
                .map(kept -> Sentence.of(
                        "To keep the data of %s, run %s.",
                        Amounts.list(kept.servers()),
                        rejoin(impasse.servers().stream()
                                .filter(server -> !kept.servers().contains(server))
                                .toList()))));
    }

    private static String rejoin(List<ServerId> servers) {
        return servers.stream().map(ServerId::toString).collect(Collectors.joining(" ", "quorate rejoin ", ""));
    }

    private static Sentence joined(Stream<Sentence> sentences) {
        return sentences
                .reduce((first, second) -> Sentence.of("%s %s", first, second))
                .orElseThrow();
    }

    /// A value of a holding. It changes with each write, and that is no news.
    private record Changing(String text) {
        @Override
        public String toString() {
            return text;
        }
    }

    /// The advice without the values of its holdings, to tell whether it is new.
    public static Sentence gist(Sentence advice) {
        return new Sentence(
                advice.text(),
                advice.values().stream()
                        .map(value -> switch (value) {
                            case Changing _ -> "";
                            case Sentence inner -> gist(inner);
                            default -> value;
                        })
                        .toList());
    }

    /// Whether the advice asks the operator to choose between histories.
    public static boolean isChoice(Sentence advice) {
        return !gist(advice).equals(advice);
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
