package io.quorate.runtime.survivor;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.Member;
import java.util.SortedMap;
import java.util.TreeMap;

/// The configuration after a recovery. Its version is the first zxid of the new history, so it is newer than any
/// configuration that a lost server may return with.
public final class RecoveredMembers {
    private RecoveredMembers() {}

    public static EnsembleConfig unchanged(EnsembleConfig before, long epoch) {
        return before.withVersion(Zxid.startOf(epoch).value());
    }

    /// `self` is the only voter, and there are no groups. The others stay as observers: a server answers only members
    /// on its election port, and a returning server learns of the recovery from that answer.
    public static EnsembleConfig withOnlyVoter(ServerId self, EnsembleConfig before, long epoch) {
        SortedMap<ServerId, Member> members = new TreeMap<>();
        before.members().forEach((id, member) -> {
            Member.Role role = id.equals(self) ? Member.Role.PARTICIPANT : Member.Role.OBSERVER;
            members.put(
                    id, new Member(id, member.addresses(), role, member.clientAddress(), member.secureClientAddress()));
        });
        return new EnsembleConfig(members, Zxid.startOf(epoch).value());
    }
}
