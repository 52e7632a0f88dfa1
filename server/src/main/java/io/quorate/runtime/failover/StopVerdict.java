package io.quorate.runtime.failover;

import io.quorate.model.ServerId;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/// Whether the ensemble keeps its quorum if a server stops now.
///
/// @param reason a sentence for the operator
public record StopVerdict(Answer answer, String reason) {
    public enum Answer {
        YES,
        /// Not now: too few other voters are in sync.
        NO,
        /// Every quorum includes the server, so waiting does not help.
        NEVER,
        /// It is not known which voters are in sync.
        UNKNOWN
    }

    /// @param inSync the voters that keep up with the leader, including the leader; empty if they are not known
    public static StopVerdict of(EnsembleConfig config, Collection<ServerId> inSync, ServerId server) {
        if (!config.isVoter(server)) {
            return new StopVerdict(Answer.YES, "Server " + server + " does not vote.");
        }
        if (config.voters() == 1) {
            return new StopVerdict(Answer.NEVER, "This is the only voter, so the service stops with it.");
        }
        if (!config.isQuorum(without(server, config.voterIds()))) {
            return new StopVerdict(
                    Answer.NEVER,
                    "Every quorum of the " + config.voters() + " voters includes server " + server
                            + ", so the ensemble never tolerates its loss.");
        }
        if (inSync.isEmpty()) {
            return new StopVerdict(Answer.UNKNOWN, "It is not known which voters are in sync.");
        }
        List<ServerId> remaining = without(server, inSync);
        if (config.isQuorum(remaining)) {
            return new StopVerdict(Answer.YES, "A quorum remains in sync: " + names(remaining) + ".");
        }
        List<ServerId> missing = without(server, config.voterIds()).stream()
                .filter(voter -> !inSync.contains(voter))
                .toList();
        return new StopVerdict(
                Answer.NO,
                "No quorum remains without server " + server + ": " + names(missing)
                        + (missing.size() == 1 ? " is" : " are") + " not in sync.");
    }

    /// Adds to a refusal that it lasts until these voters have their data.
    public StopVerdict withRejoining(List<ServerId> rejoining) {
        if (answer != Answer.NO || rejoining.isEmpty()) {
            return this;
        }
        return new StopVerdict(answer, reason + " Wait for " + names(rejoining) + " to finish rejoining.");
    }

    static List<ServerId> without(ServerId server, Collection<ServerId> servers) {
        return servers.stream().filter(other -> !other.equals(server)).sorted().toList();
    }

    static String names(List<ServerId> servers) {
        return (servers.size() == 1 ? "server " : "servers ")
                + servers.stream().map(ServerId::toString).collect(Collectors.joining(", "));
    }
}
