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

/// Who belongs to the ensemble at first besides its voters, and whether that may change.
///
/// @param reconfigurable whether servers keep their configurations on their disks, and operators may change them
/// @param observers how many servers observe at first; their numbers follow those of the voters
/// @param spares how many machines stand by that may join; theirs follow
/// @param masters whether observers follow followers
/// @param groups 0 if every voter has one vote; else in how many groups they vote, with weights
public record Membership(boolean reconfigurable, int observers, int spares, boolean masters, int groups) {
    /// The first servers, and no others.
    public static final Membership FIXED = new Membership(false, 0, 0, 0);

    private static final int HEAVIEST = 3;

    /// With observers that follow the leader.
    public Membership(boolean reconfigurable, int observers, int spares, int groups) {
        this(reconfigurable, observers, spares, false, groups);
    }

    /// What the files of the first members say.
    EnsembleConfig first(int voters) {
        SortedMap<ServerId, Member> members = new TreeMap<>();
        for (long id = 1; id <= voters + observers; id++) {
            Member.Role role = id <= voters ? Member.Role.PARTICIPANT : Member.Role.OBSERVER;
            members.put(new ServerId(id), reconfigurable ? member(id, role, 0, 0) : fixed(id, role));
        }
        return new EnsembleConfig(members, weighted(members, groups), 0);
    }

    private static Member fixed(long id, Member.Role role) {
        return new Member(new ServerId(id), "127.0.0.1", 2881, 3881, role, null);
    }

    /// A server, as lines of configurations name it.
    ///
    /// @param moves how often it has got another address
    /// @param portChanges how often it has got other ports
    public static Member member(long id, Member.Role role, int moves, int portChanges) {
        String host = "10.%d.0.%d".formatted(1 + moves, id);
        return new Member(new ServerId(id), host, 2881 + portChanges, 3881 + portChanges, role, host + ":2181");
    }

    /// Every third server weighs more than others, and every fifth nothing.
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
                weights.put(member.server(), id % 5 == 0 ? 0L : id % 3 == 0 ? HEAVIEST : 1L);
            }
        }
        return new WeightedGroups(all, weights);
    }
}
