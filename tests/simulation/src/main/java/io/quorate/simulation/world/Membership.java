package io.quorate.simulation.world;

import io.quorate.model.ServerId;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.Member;
import io.quorate.zab.quorum.WeightedGroups;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The initial members other than the voters, and whether the membership can change.
///
/// @param reconfigurable whether servers store their configurations on disk and accept reconfigurations
/// @param observers the initial number of observers; their ids follow those of the voters
/// @param spares the number of spare machines that may join; their ids follow those of the observers
/// @param observerMasters whether followers act as observer masters
/// @param groups the number of weighted voting groups; 0 for a simple majority
public record Membership(boolean reconfigurable, int observers, int spares, boolean observerMasters, int groups) {
    /// Only the initial voters, without reconfiguration.
    public static final Membership FIXED = new Membership(false, 0, 0, false, 0);

    private static final int MAX_WEIGHT = 3;

    /// The initial configuration.
    EnsembleConfig initialConfig(int voters) {
        SortedMap<ServerId, Member> members = new TreeMap<>();
        for (long id = 1; id <= voters + observers; id++) {
            Member.Role role = id <= voters ? Member.Role.PARTICIPANT : Member.Role.OBSERVER;
            members.put(new ServerId(id), reconfigurable ? member(id, role, 0, 0) : fixed(id, role));
        }
        return new EnsembleConfig(members, weighted(members, groups), 0);
    }

    private static Member fixed(long id, Member.Role role) {
        return new Member(new ServerId(id), "127.0.0.1", 2880 + (int) id, 3880 + (int) id, role, null);
    }

    /// The configuration entry of a server.
    ///
    /// @param moves how often its address has changed
    /// @param portChanges how often its ports have changed
    public static Member member(long id, Member.Role role, int moves, int portChanges) {
        String host = "10.%d.0.%d".formatted(1 + moves, id);
        return new Member(new ServerId(id), host, 2881 + portChanges, 3881 + portChanges, role, host + ":2181");
    }

    /// Every fifth server has weight 0, every other third server has a higher weight, and the rest have weight
    /// 1.
    public static @Nullable WeightedGroups weighted(SortedMap<ServerId, Member> members, int groups) {
        if (groups == 0) {
            return null;
        }
        SortedMap<Long, SortedSet<ServerId>> all = new TreeMap<>();
        SortedMap<ServerId, Long> weights = new TreeMap<>();
        for (Member member : members.values()) {
            long id = member.server().value();
            if (member.votes()) {
                all.computeIfAbsent(1 + id % groups, _ -> new TreeSet<>()).add(member.server());
                weights.put(member.server(), id % 5 == 0 ? 0L : id % 3 == 0 ? MAX_WEIGHT : 1L);
            }
        }
        return new WeightedGroups(all, weights);
    }
}
