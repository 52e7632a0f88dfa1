package io.quorate.recover;

import io.quorate.command.Sentences;
import io.quorate.model.ServerId;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.runtime.survivor.ReadableHistory;
import io.quorate.runtime.survivor.Survivor;
import io.quorate.tree.Tree;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// What `quorate recover` prints, as lines.
final class RecoveryText {
    private RecoveryText() {}

    static List<String> findings(ServerConfig config, Survivor survivor, List<MemberState> others) {
        ReadableHistory history = survivor.history();
        Tree tree = history.tree();
        List<String> lines = new ArrayList<>();
        ServerConfig.Membership membership = config.membership();
        lines.add((membership.standalone() ? "This server" : "This is server " + membership.self() + ". It") + " has "
                + Sentences.count(tree.znodeCount(), "znode") + " and "
                + Sentences.count(tree.sessionCount(), "session") + ", up to zxid " + tree.zxid()
                + (history.lastChange() == null
                        ? ", whose time is not in its log."
                        : " of " + history.lastChange() + "."));
        if (!history.damage().isEmpty()) {
            lines.add("Its files are damaged. Everything after that zxid is cut off:");
            history.damage().forEach(clause -> lines.add("  " + clause));
        }
        if (survivor.isInterrupted()) {
            lines.add("An earlier run of this command was interrupted.");
        } else if (survivor.recoveredEpoch() > survivor.currentEpoch()) {
            lines.add("Its history is from before the recovery in epoch " + survivor.recoveredEpoch()
                    + ". Prefer a server that has taken part in that recovery.");
        } else if (history.damage().isEmpty() && !survivor.mayVote()) {
            lines.add("It was still getting its data from a leader, so its history may be incomplete.");
        }
        others.forEach(member -> lines.add("Server " + member.server() + " " + member.description() + "."));
        return lines;
    }

    static List<String> plan(ServerConfig config, Survivor survivor, MembersChange change) {
        List<String> lines = new ArrayList<>();
        lines.add("What may be lost:");
        lines.add("  Every write after zxid " + survivor.history().tree().zxid()
                + ", even if it was acknowledged. Versions and sequence numbers go back with them.");
        lines.add("What will be done:");
        lines.add("  A new history begins at epoch " + change.epoch() + ", so zxids and fencing numbers keep rising.");
        lines.add("  All sessions end, with their ephemeral znodes and locks.");
        lines.add("  The old files stay in " + directories(config) + ", as " + Survivor.keptPrefix(change.epoch())
                + "*.");
        if (change.shrinks()) {
            lines.add("  In " + change.file() + ", this server gets the only vote; the others "
                    + (change.isReconfigurable() ? "get the weight 0." : "become observers."));
        } else if (!config.membership().standalone()) {
            lines.add("  The members stay the same.");
        }
        if (!config.membership().standalone()) {
            lines.add("Do this on one server only, and only if the servers that cannot be reached are down.");
        }
        return lines;
    }

    private static String directories(ServerConfig config) {
        Path snapshots = config.directories().snapshots();
        Path logs = config.directories().logs();
        return snapshots.equals(logs) ? snapshots.toString() : snapshots + " and " + logs;
    }

    static List<String> nextSteps(Path file, MembersChange change) {
        ServerConfig.Membership membership = change.membership();
        List<ServerId> formerVoters = membership.ensemble().voterIds().stream()
                .filter(voter -> !voter.equals(membership.self()))
                .toList();
        List<String> lines = new ArrayList<>();
        lines.add("Recovered at epoch " + change.epoch() + ". Start this server as usual, such as with:");
        lines.add("  zkServer.sh start " + quoted(file.toAbsolutePath()));
        if (formerVoters.isEmpty()) {
            return lines;
        }
        if (!change.shrinks()) {
            lines.add("It serves when a quorum of the voters runs. Start " + Sentences.servers(formerVoters)
                    + ", or replacements with the same zoo.cfg and myid. They get this server's data.");
            return lines;
        }
        lines.add("It serves alone, and has the only copy of new writes. To grow back:");
        lines.add("  1. Start " + Sentences.servers(formerVoters)
                + ", or replacements with the former zoo.cfg and myid. "
                + (change.isReconfigurable() ? "They join without a vote." : "They wait for step 2."));
        if (change.isReconfigurable()) {
            lines.add("  2. Give them their votes back, in 'quorate shell':");
            lines.add("       reconfig -members '"
                    + String.join(",", membership.ensemble().lines().lines().toList()) + "'");
        } else {
            lines.add("  2. Put back this server's configuration, and restart it:");
            lines.add("       cp " + quoted(change.copy()) + " " + quoted(Path.of(String.valueOf(change.file()))));
        }
        return lines;
    }

    private static String quoted(Path path) {
        String text = path.toString();
        return text.matches("[\\w./+-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
