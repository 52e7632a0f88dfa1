package io.quorate.doctor.checks;

import static io.quorate.model.ShellWord.quoted;

import io.quorate.installation.ConfiguredServer;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.runtime.disk.Startup;
import java.nio.file.Path;
import java.util.stream.Collectors;

/// Chooses the mildest way to get a server with damaged data running, from its place in the ensemble.
final class DamageAdvice {
    /// Ends the remedy for one damaged file. {@link StartCheck} gives the advice once for all files.
    static final String SEE_START = "Keep all files, and see the error \"" + StartCheck.NO_START + "\".";

    static final String KEEP_RUNNING = "Keep the server running: it has the data in memory. Quorate repairs its files"
            + " in the background. With ZooKeeper, wait for the next snapshot. Then check again.";

    private static final String NEEDS_CONFIG = "Keep all files. The next step depends on the server's ensemble: run"
            + " `quorate doctor ZOO_CFG` with a valid configuration of this server.";

    private DamageAdvice() {}

    /// For files that a start rejects as damaged.
    static String repair(ConfiguredServer configured) {
        ServerConfig config = configured.config();
        if (config == null) {
            return NEEDS_CONFIG;
        }
        if (othersAreQuorum(config)) {
            return (new Startup(config).mayHeal() ? "Start" : "Set healFromPeers=true, and start")
                    + " the server while the other servers serve. Quorate gets the data from them, and keeps the"
                    + " damaged files. Only if this server runs ZooKeeper, first " + moveFiles(configured)
                    + ", and set db.autocreate=false.";
        }
        if (hasOtherVoters(config)) {
            return "This server does not heal by itself, as there is no quorum without it. " + replace(configured)
                    + " If no voter is intact, see \"The majority is lost\" in docs/troubleshooting.md.";
        }
        return "No other voter has this data. If you have intact copies of the files, put them back. If no other"
                + " advice helps, run " + recover(configured) + ": it keeps the readable writes, loses those after the"
                + " damage, and ends all sessions. If a backup has more writes, use `quorate restore` instead.";
    }

    /// For data that the server does not replace by itself.
    static String replace(ConfiguredServer configured) {
        ServerConfig config = configured.config();
        if (config == null) {
            return NEEDS_CONFIG;
        }
        if (!hasOtherVoters(config)) {
            return "No other voter has this data. Keep a copy of all files, and restore a backup with"
                    + " `quorate restore`. The writes after the backup are lost.";
        }
        // An empty server must not vote, unless no leader can be elected without its vote.
        return "If all other voters run and are intact, " + moveFiles(configured) + ". Then start this server"
                + (othersAreQuorum(config) ? " with db.autocreate=false" : "") + ": it gets the data from them.";
    }

    static String recover(ConfiguredServer configured) {
        return "`quorate recover " + (configured.file() == null ? "ZOO_CFG" : quoted(configured.name())) + "`";
    }

    /// The directories stay, as a server with `datadir.autocreate=false` needs them.
    private static String moveFiles(ConfiguredServer configured) {
        return "move all files out of "
                + configured.folders().stream().map(Path::toString).collect(Collectors.joining(" and "));
    }

    private static boolean hasOtherVoters(ServerConfig config) {
        ServerConfig.Membership membership = config.membership();
        return membership.configurations().voterIds().stream().anyMatch(voter -> !voter.equals(membership.self()));
    }

    private static boolean othersAreQuorum(ServerConfig config) {
        ServerConfig.Membership membership = config.membership();
        var others = membership.configurations().voterIds().stream()
                .filter(voter -> !voter.equals(membership.self()))
                .toList();
        return membership.configurations().isQuorum(others);
    }
}
