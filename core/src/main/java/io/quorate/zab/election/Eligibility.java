package io.quorate.zab.election;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.Vote;
import io.quorate.zab.quorum.Configurations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Decides which servers may be elected while a reconfiguration is proposed that some servers may not know.
/// Without a pending reconfiguration or a loss of data, the better vote simply wins.
final class Eligibility {
    /// The leader id in the vote of a server that is not a candidate.
    static final ServerId NO_CANDIDATE = new ServerId(Long.MIN_VALUE);

    private static final Comparator<Vote> BY_HISTORY =
            Comparator.comparingLong(Vote::peerEpoch).thenComparing(Vote::zxid);

    private final ServerId self;

    /// The votes of the current round.
    private final ReceivedVotes votes;

    /// The voters that are also looking, regardless of their round and vote.
    private final Set<ServerId> looking = new TreeSet<>();

    private Configurations configurations;
    /// Not null while this server is no candidate, and supports only a history that has come this far.
    private @Nullable Vote minimum;

    Eligibility(ServerId self, Configurations configurations, ReceivedVotes votes) {
        this.self = self;
        this.configurations = configurations;
        this.votes = votes;
    }

    void setConfigurations(Configurations updated) {
        configurations = updated;
    }

    void reset(@Nullable Vote supported) {
        minimum = supported;
        looking.clear();
    }

    void setLooking(ServerId voter, boolean isLooking) {
        if (isLooking) {
            looking.add(voter);
        } else {
            looking.remove(voter);
        }
    }

    /// A server that is not a voter in the active configuration votes for no candidate, encoded as in ZooKeeper
    /// so that every other vote is better. This includes a server that is a voter only in the proposed
    /// configuration.
    Vote initialVote(Zxid lastZxid, long round, long currentEpoch) {
        if (configurations.current().isVoter(self) && minimum == null) {
            return new Vote(self, lastZxid, round, currentEpoch);
        }
        return configurations.current().isObserver(self)
                ? new Vote(NO_CANDIDATE, new Zxid(Long.MIN_VALUE), round, Long.MIN_VALUE)
                : new Vote(NO_CANDIDATE, lastZxid, round, currentEpoch);
    }

    /// Whether a non-candidate must support `vote` even if its own history is longer. Its additional txns cannot
    /// have been committed in that case.
    ///
    /// @param initial this server's initial vote
    boolean isOnlyChoice(Vote vote, Vote initial) {
        return initial.leader().equals(NO_CANDIDATE)
                && (configurations.isIndispensable(vote.leader()) || votes.isChangeAbandoned());
    }

    /// Whether the candidate has too short a history, or may lead only in a proposed configuration that cannot have
    /// been committed.
    boolean isIneligible(Vote vote) {
        return (minimum != null && BY_HISTORY.compare(vote, minimum) < 0)
                || (votes.isChangeAbandoned() && !configurations.current().mayLead(vote.leader()));
    }

    /// Whether this server must become a candidate although it is a voter only in the proposed configuration. If
    /// a quorum is looking and all its members have shorter histories, no other server may lead: this server's
    /// additional txns may have been committed in the new configuration.
    boolean mustBecomeCandidate(Vote proposal) {
        return proposal.leader().equals(NO_CANDIDATE)
                && minimum == null
                && !configurations.current().isObserver(self)
                && configurations.lastSeen().mayLead(self)
                && isQuorumLooking()
                && !votes.isChangeAbandoned();
    }

    /// Whether the looking servers form a quorum.
    private boolean isQuorumLooking() {
        List<ServerId> servers = new ArrayList<>(looking);
        servers.add(self);
        return configurations.isQuorum(servers);
    }
}
