package io.quorate.conditions;

import io.quorate.probe.Probe;
import io.quorate.probe.RunningServer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/// Finds a leader with `leaderServes=no`. It replies to `srvr` like a server that has no leader.
public final class DedicatedLeader {
    /// The version of a ZooKeeper leader that does not allow `envi`.
    public static final String UNKNOWN_VERSION = "unknown";

    private static final int TIMEOUT_MILLIS = 3_000;

    private DedicatedLeader() {}

    /// Returns the servers in their order, with such a leader marked. Asks nothing if another server leads.
    public static List<RunningServer> identify(List<RunningServer> servers, Probe probe) {
        return identify(servers, probe, votersByConf(probe));
    }

    private static ToLongFunction<RunningServer> votersByConf(Probe probe) {
        return follower -> follower.askAlso("conf", probe, TIMEOUT_MILLIS).voters();
    }

    /// @param voters the number of voters, as a follower knows it; 0 if it is unknown
    public static List<RunningServer> identify(
            List<RunningServer> servers, Probe probe, ToLongFunction<RunningServer> voters) {
        if (servers.stream().anyMatch(RunningServer::ordersWrites)) {
            return servers;
        }
        List<RunningServer> asked = servers.stream()
                .map(server -> server.isLooking() ? ask(server, probe) : server)
                .toList();
        return infer(asked, voters);
    }

    /// For servers that have been asked for their conditions already.
    public static List<RunningServer> infer(List<RunningServer> asked, Probe probe) {
        return infer(asked, votersByConf(probe));
    }

    private static List<RunningServer> infer(List<RunningServer> asked, ToLongFunction<RunningServer> voters) {
        return asked.stream()
                .map(server -> mustLead(server, asked, voters) ? asLeader(server) : server)
                .toList();
    }

    /// Adds the conditions, unless the server is known to be a ZooKeeper, which logs a warning for the word.
    public static RunningServer withConditions(RunningServer server, Probe probe) {
        return server.isLooking() ? ask(server, probe) : new ConditionQuery().ask(server, probe);
    }

    private static RunningServer ask(RunningServer server, Probe probe) {
        RunningServer described = server.askAlso("envi", probe, TIMEOUT_MILLIS);
        boolean mayBeQuorate =
                version(described).map(text -> text.contains("quorate")).orElse(true);
        return mayBeQuorate ? new ConditionQuery().ask(described, probe) : described;
    }

    /// ZooKeeper does not say that it leads. But followers have a leader, so it does if no other voter can.
    private static boolean mustLead(
            RunningServer server, List<RunningServer> all, ToLongFunction<RunningServer> voters) {
        if (!server.isLooking() || ConditionQuery.wereReported(server)) {
            return false;
        }
        List<RunningServer> others = all.stream()
                .filter(other -> !other.equals(server) && !other.is("observer"))
                .toList();
        List<RunningServer> followers =
                others.stream().filter(other -> other.is("follower")).toList();
        return !followers.isEmpty()
                && others.stream().allMatch(other -> other.is("follower") || isStopped(other))
                && voters.applyAsLong(followers.getFirst()) == others.size() + 1L;
    }

    /// Any other silence may hide the leader.
    private static boolean isStopped(RunningServer server) {
        return server.silence().startsWith("Connection refused");
    }

    private static RunningServer asLeader(RunningServer server) {
        return server.asDedicatedLeader(
                Map.of("srvr", "Zookeeper version: " + version(server).orElse(UNKNOWN_VERSION) + "\nMode: leader\n"));
    }

    private static Optional<String> version(RunningServer server) {
        return server.environment("zookeeper.version");
    }
}
