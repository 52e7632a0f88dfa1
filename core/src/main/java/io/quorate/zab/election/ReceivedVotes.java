package io.quorate.zab.election;

import io.quorate.model.Sentence;
import io.quorate.model.ServerId;
import io.quorate.protocol.peer.ServerState;
import io.quorate.zab.quorum.Configurations;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The last vote of each server, and the quorum checks on these votes.
final class ReceivedVotes {
    /// Sorted, so that no result depends on hash order.
    private final Map<ServerId, ReceivedVote> ballots = new TreeMap<>();

    /// The servers that voted for themselves with a zxid before the proposed reconfiguration. They do not have it
    /// and cannot receive it while looking. A vote for another server proves nothing, because a non-candidate may
    /// vote for a shorter history than its own.
    private final Set<ServerId> withoutChange = new TreeSet<>();

    private Configurations configurations;

    ReceivedVotes(Configurations configurations) {
        this.configurations = configurations;
    }

    void setConfigurations(Configurations updated) {
        configurations = updated;
    }

    void clear() {
        ballots.clear();
        withoutChange.clear();
    }

    void add(ReceivedVote ballot) {
        ballots.put(ballot.from(), ballot);
        boolean revealsOwnZxid =
                ballot.state() == ServerState.LOOKING && ballot.vote().leader().equals(ballot.from());
        if (revealsOwnZxid
                && configurations.lastSeen().version() > ballot.vote().zxid().value()) {
            withoutChange.add(ballot.from());
        }
    }

    @Nullable
    ReceivedVote of(ServerId voter) {
        return ballots.get(voter);
    }

    /// Whether the proposed reconfiguration cannot have been committed.
    boolean isChangeAbandoned() {
        return configurations.isGivenUpWithout(withoutChange);
    }

    /// Whether a quorum agrees with `ballot`.
    boolean isQuorumFor(ReceivedVote ballot) {
        List<ServerId> supporters = supporters(ballot);
        return configurations.isQuorum(supporters)
                || (isChangeAbandoned() && configurations.current().isQuorum(supporters));
    }

    /// Whether all voters except the `absent` ones agree with `ballot`.
    boolean isUnanimousFor(ReceivedVote ballot, Set<ServerId> absent) {
        List<ServerId> supporters = supporters(ballot);
        return configurations.voterIds().stream()
                .allMatch(voter -> supporters.contains(voter) || absent.contains(voter));
    }

    /// Whether the leader in `ballot` itself reports that it leads, and a quorum agrees. The first condition
    /// avoids following a dead leader. During a reconfiguration, a quorum of either configuration is enough: the
    /// leader already had its quorum, and this server cannot know whether the change was abandoned or the old
    /// members have left.
    boolean confirmsLeaderOf(ReceivedVote ballot) {
        ReceivedVote leaderVote = ballots.get(ballot.vote().leader());
        return leaderVote != null
                && leaderVote.state() == ServerState.LEADING
                && configurations.isQuorumOfEither(supporters(ballot));
    }

    private List<ServerId> supporters(ReceivedVote ballot) {
        return ballots.values().stream()
                .filter(ballot::agreesWith)
                .map(ReceivedVote::from)
                .toList();
    }

    // ---- texts for operators

    /// Describes how many of the voters agree with `ballot`.
    Sentence describeCount(ReceivedVote ballot) {
        return Sentence.of(
                "%d of %d votes for %s",
                supporters(ballot).size(),
                configurations.voterIds().size(),
                ballot.vote().leader());
    }

    /// Describes the required quorum.
    Sentence describeRequiredQuorum() {
        return isSimpleMajority()
                ? Sentence.of("%d are needed", configurations.current().majority())
                : configurations.isChanging()
                        ? Sentence.of("the old configuration and the new one must both agree")
                        : Sentence.of("more than half of the groups are needed");
    }

    Sentence quorumName() {
        return isSimpleMajority() ? Sentence.of("majority") : Sentence.of("quorum");
    }

    private boolean isSimpleMajority() {
        return !configurations.isChanging() && configurations.current().groups() == null;
    }
}
