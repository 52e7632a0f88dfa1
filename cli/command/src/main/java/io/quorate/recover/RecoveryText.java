package io.quorate.recover;

import static io.quorate.model.ShellWord.quoted;

import io.quorate.command.Sentences;
import io.quorate.installation.JvmFlags;
import io.quorate.model.ServerId;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.runtime.disk.ReadableHistory;
import io.quorate.runtime.survivor.FirstStart;
import io.quorate.runtime.survivor.RecoveredMembers;
import io.quorate.runtime.survivor.Survivor;
import io.quorate.tree.Tree;
import io.quorate.zab.quorum.EnsembleConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/// What `quorate recover` prints.
///
/// @param say prints a line
record RecoveryText(ServerConfig config, Survivor survivor, Consumer<String> say) {
    void findings(List<MemberState> others) {
        ReadableHistory history = survivor.history();
        Tree tree = history.tree();
        ServerConfig.Membership membership = config.membership();
        say.accept((membership.standalone() ? "This server" : "This is server " + membership.self() + ". It") + " has "
                + Sentences.count(tree.znodeCount(), "znode") + " and "
                + Sentences.count(tree.sessionCount(), "session") + ", up to zxid " + tree.zxid()
                + (history.lastChange() == null
                        ? ", whose time is not in its log."
                        : " of " + history.lastChange() + "."));
        if (!history.damage().isEmpty()) {
            say.accept("Its files are damaged. Everything after that zxid is cut off:");
            history.damage().forEach(clause -> say.accept("  " + clause));
        }
        if (survivor.isInterrupted()) {
            say.accept("An earlier run of this command was interrupted.");
        } else if (survivor.isRefused()) {
            say.accept("It was recovered before, and has refused to start: other servers had served without it.");
        } else if (history.damage().isEmpty() && !survivor.mayVote()) {
            say.accept("It was rejoining, so its history may be incomplete.");
        }
        others.forEach(member -> say.accept("Server " + member.server() + " " + member.description()
                + (member.isForeignTo(MemberState.of(config.membership().self(), survivor))
                        ? ". That is another history than this server's, and will be kept aside."
                        : ".")));
    }

    void plan(MembersChange change, List<MemberState> others) {
        MemberState own = MemberState.of(config.membership().self(), survivor);
        say.accept("What may be lost:");
        say.accept("  Every write after zxid " + own.last()
                + ", even if it was acknowledged. Versions and sequence numbers go back with them.");
        others.stream()
                .filter(member -> member.isForeignTo(own))
                .forEach(member -> say.accept("  The writes that only server " + member.server()
                        + " has. They may be newer: the zxids of two histories cannot be compared."));
        say.accept("What will be done:");
        say.accept("  A new history begins at epoch " + change.epoch() + ", so zxids and fencing numbers keep rising.");
        say.accept("  All sessions end, with their ephemeral znodes and locks.");
        say.accept("  The old files stay in " + directories() + ", as " + Survivor.keptPrefix(change.epoch()) + "*.");
        if (change.shrinks()) {
            say.accept("  In " + change.file() + ", this server gets the only vote; the others "
                    + (change.isReconfigurable() ? "get the weight 0." : "become observers."));
        } else if (!config.membership().standalone()) {
            say.accept("  The members stay the same.");
        }
        if (!config.membership().standalone()) {
            say.accept("Do this on one server only, and only if the servers that cannot be reached are down.");
            say.accept(
                    config.membership().ensemble().isObserver(own.server())
                            ? "Returning voters ignore the recovery of an observer, and keep their own data."
                            : "Once this server has served, the recovery is final: servers that return while it serves take its data.");
        }
    }

    private String directories() {
        Path snapshots = config.directories().snapshots();
        Path logs = config.directories().logs();
        return snapshots.equals(logs) ? snapshots.toString() : snapshots + " and " + logs;
    }

    void nextSteps(Path file, MembersChange change) {
        ServerConfig.Membership membership = change.membership();
        List<ServerId> formerVoters = membership.ensemble().voterIds().stream()
                .filter(voter -> !voter.equals(membership.self()))
                .toList();
        say.accept("Recovered at epoch " + change.epoch() + ". Start this server as usual, such as with:");
        say.accept("  " + startCommand(file.toAbsolutePath()));
        if (formerVoters.isEmpty()) {
            return;
        }
        boolean wasVoter = !membership.ensemble().isObserver(membership.self());
        say.accept("It does not start if the other servers serve by then. To undo the recovery before it has served:");
        say.accept("  " + FirstStart.undoCommand(config));
        if (!change.shrinks()) {
            say.accept("It serves when a quorum of the voters runs. After it, start " + Sentences.servers(formerVoters)
                    + ", or replacements with the same zoo.cfg and myid. They get this server's data.");
            say.accept("Start servers with their old data one by one: a quorum of them would serve that data.");
            return;
        }
        say.accept("The recovered server serves alone, and has the only copy of new writes. To grow back:");
        if (!wasVoter) {
            stepsOfObserver(Sentences.servers(formerVoters), change);
            return;
        }
        say.accept("  1. Start " + Sentences.servers(formerVoters)
                + ", or replacements with the former zoo.cfg and myid. "
                + (change.isReconfigurable() ? "They join without a vote." : "They wait for step 2."));
        if (!change.isReconfigurable()) {
            say.accept(
                    "     This server overrules the lost servers only while it serves. If they form a quorum during the");
            say.accept(
                    "     restart in step 2, they serve their old data, and this server waits. So before step 2, let each");
            say.accept("     lost server that may return reach this server, or move its version-2 aside.");
        }
        say.accept(
                change.isReconfigurable()
                        ? "  2. Give them their votes back, in 'quorate shell':"
                        : "  2. Put back this server's configuration, and restart it:");
        say.accept("       " + commandForFormerMembers(change));
    }

    /// Voters ignore the recovery of an observer, so they must begin empty, and list it as a voter.
    private void stepsOfObserver(String voters, MembersChange change) {
        ServerConfig.Membership membership = change.membership();
        EnsembleConfig members = change.isReconfigurable()
                ? change.after()
                : RecoveredMembers.withAddedVoter(membership.self(), membership.ensemble());
        say.accept("  This server was an observer. Do not start the voters with their former zoo.cfg yet: they would"
                + " serve without its data.");
        say.accept("  1. On " + voters + ", or replacements with the same myid, move any version-2 aside, in dataDir"
                + " and dataLogDir.");
        say.accept("  2. In their zoo.cfg" + (change.isReconfigurable() ? "" : " and in " + change.file())
                + ", replace all server.N, group.N, weight.N and dynamicConfigFile lines with:");
        members.lines().lines().forEach(line -> say.accept("       " + line));
        say.accept(
                "     If they have a reconfigDirectory, also move zoo.cfg* out of it: those files override zoo.cfg.");
        if (change.isReconfigurable()) {
            say.accept("  3. Start " + voters + ". They join without a vote.");
            say.accept("  4. When they serve, give each server its former role, in 'quorate shell':");
        } else {
            say.accept("  3. Restart this server, and then start " + voters + ". They get this server's data.");
            say.accept("  4. When they serve, stop the clients and all servers. Put back each former zoo.cfg, and start"
                    + " the servers. On this server:");
        }
        say.accept("       " + commandForFormerMembers(change));
    }

    private static String commandForFormerMembers(MembersChange change) {
        return change.isReconfigurable()
                ? "reconfig -members '"
                        + String.join(
                                ",",
                                RecoveredMembers.beforeRecovery(
                                                change.membership().ensemble())
                                        .lines()
                                        .lines()
                                        .toList())
                        + "'"
                : commandToPutBack(change);
    }

    /// There is no copy if the recovery has written the first file in `reconfigDirectory`.
    private static String commandToPutBack(MembersChange change) {
        String file = quoted(Path.of(String.valueOf(change.file())));
        return Files.exists(change.copy()) ? "cp " + quoted(change.copy()) + " " + file : "rm " + file;
    }

    /// Without `--config`, the script takes the heap and the JVM flags from its own `conf` directory.
    private static String startCommand(Path file) {
        Path directory = file.getParent();
        String option =
                directory == null || JvmFlags.filesBeside(file).isEmpty() ? "" : "--config " + quoted(directory) + " ";
        return "zkServer.sh " + option + "start " + quoted(file);
    }
}
