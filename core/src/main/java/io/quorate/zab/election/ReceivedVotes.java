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
    private final Map<ServerId, ReceivedVote> byServer = new TreeMap<>();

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
        byServer.clear();
        withoutChange.clear();
    }

    void add(ReceivedVote received) {
        byServer.put(received.from(), received);
        boolean revealsOwnZxid = received.state() == ServerState.LOOKING
                && received.vote().leader().equals(received.from());
        if (revealsOwnZxid
                && configurations.lastSeen().version() > received.vote().zxid().value()) {
            withoutChange.add(received.from());
        }
    }

    @Nullable
    ReceivedVote of(ServerId voter) {
        return byServer.get(voter);
    }

    /// Whether the proposed reconfiguration cannot have been committed.
    boolean isChangeAbandoned() {
        return configurations.isGivenUpWithout(withoutChange);
    }

    /// Whether a quorum agrees with `received`.
    boolean isQuorumFor(ReceivedVote received) {
        if (received.vote().leader().equals(Eligibility.NO_CANDIDATE)) {
            // A server that supports a recovery may be a quorum alone, by its weight or its outdated configuration.
            return false;
        }
        List<ServerId> supporters = supporters(received);
        return configurations.isQuorum(supporters)
                || (isChangeAbandoned() && configurations.current().isQuorum(supporters));
    }

    /// Whether `voter` and the servers that agree with `received` are a quorum.
    boolean isQuorumWith(ServerId voter, ReceivedVote received) {
        Set<ServerId> supporters = new TreeSet<>(supporters(received));
        supporters.add(voter);
        return configurations.isQuorum(supporters);
    }

    /// Whether all voters except the `absent` ones agree with `received`.
    boolean isUnanimousFor(ReceivedVote received, Set<ServerId> absent) {
        List<ServerId> supporters = supporters(received);
        return configurations.voterIds().stream()
                .allMatch(voter -> supporters.contains(voter) || absent.contains(voter));
    }

    /// Whether the leader in `received` itself reports that it leads, and a quorum agrees. The first condition
    /// avoids following a dead leader. During a reconfiguration, a quorum of either configuration is enough: the
    /// leader already had its quorum, and this server cannot know whether the change was abandoned or the old
    /// members have left.
    boolean confirmsLeaderOf(ReceivedVote received) {
        ReceivedVote leaderVote = byServer.get(received.vote().leader());
        return leaderVote != null
                && leaderVote.state() == ServerState.LEADING
                && configurations.isQuorumOfEither(supporters(received));
    }

    private List<ServerId> supporters(ReceivedVote received) {
        return byServer.values().stream()
                .filter(received::agreesWith)
                .map(ReceivedVote::from)
                .toList();
    }

    // ---- texts for operators

    /// Describes how many of the voters agree with `received`.
    Sentence describeCount(ReceivedVote received) {
        return Sentence.of(
                "%d of %d votes for %s",
                supporters(received).size(),
                configurations.voterIds().size(),
                received.vote().leader());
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
