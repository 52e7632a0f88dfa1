package io.quorate.simulation.ghost;

import io.quorate.model.ServerId;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.Member;
import io.quorate.zab.quorum.WeightedGroups;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/// Whose word counts, and when it is enough. The only place that knows what a quorum is; it counts by itself, so that
/// it notices when servers do not count as they should.
final class Voters {
    private final EnsembleConfig config;
    private final int count;

    Voters(EnsembleConfig config) {
        this.config = config;
        count = (int) config.members().values().stream().filter(Member::votes).count();
    }

    EnsembleConfig config() {
        return config;
    }

    /// Whether the voters among the servers that `belongs` accepts are a quorum.
    boolean isQuorum(Iterable<Subject> servers, Predicate<Subject> belongs) {
        Set<ServerId> agreeing = new HashSet<>();
        for (Subject server : servers) {
            if (isVoter(server.id()) && belongs.test(server)) {
                agreeing.add(server.id());
            }
        }
        WeightedGroups groups = config.groups();
        return groups == null ? 2 * agreeing.size() > count : isQuorum(groups, agreeing);
    }

    /// More than half of the groups that weigh anything, each by more than half of its weight.
    private static boolean isQuorum(WeightedGroups groups, Set<ServerId> agreeing) {
        int majority = 0;
        for (Set<ServerId> group : groups.groups().values()) {
            long difference = 0;
            boolean weighs = false;
            for (ServerId server : group) {
                long weight = groups.weights().getOrDefault(server, 1L);
                weighs |= weight > 0;
                difference += agreeing.contains(server) ? weight : -weight;
            }
            if (weighs) {
                majority += difference > 0 ? 1 : -1;
            }
        }
        return majority > 0;
    }

    boolean isVoter(ServerId server) {
        Member member = config.members().get(server);
        return member != null && member.votes();
    }

    /// Whether one server decides alone.
    boolean isOne() {
        return count == 1;
    }
}
