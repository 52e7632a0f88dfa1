package io.quorate.simulation.checker;

import io.quorate.model.ServerId;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.Member;
import io.quorate.zab.quorum.WeightedGroups;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/// The checker's quorum rule. It is implemented independently of the product, so that it detects counting
/// errors in the servers.
final class QuorumRule {
    private final EnsembleConfig config;
    private final int count;

    QuorumRule(EnsembleConfig config) {
        this.config = config;
        count = (int) config.members().values().stream().filter(Member::votes).count();
    }

    EnsembleConfig config() {
        return config;
    }

    /// Whether the voters that match the predicate form a quorum.
    boolean isQuorum(Iterable<TrackedServer> servers, Predicate<TrackedServer> belongs) {
        Set<ServerId> agreeing = new HashSet<>();
        for (TrackedServer server : servers) {
            if (isVoter(server.id()) && belongs.test(server)) {
                agreeing.add(server.id());
            }
        }
        WeightedGroups groups = config.groups();
        return groups == null ? 2 * agreeing.size() > count : isQuorum(groups, agreeing);
    }

    /// Requires more than half of the weight in more than half of the groups. Groups with weight 0 do not
    /// count.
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
}
