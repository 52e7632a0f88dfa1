package io.quorate.simulation.zookeeper;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.PeerCapabilities;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.peer.Vote;
import io.quorate.replica.Effect;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Fast leader election as in ZooKeeper: rounds, a proposed vote that yields to better votes, and a short wait
/// after a quorum agrees.
final class ModelElection {
    private static final long FINALIZE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long FIRST_REPEAT_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long LAST_REPEAT_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final int FORMAT = 2;

    private record ReceivedVote(Vote vote, ServerState state) {}

    private final ServerId self;
    private final EnsembleConfig config;
    private final Consumer<Effect> effects;
    private final Map<ServerId, ReceivedVote> received = new TreeMap<>();
    private final Map<ServerId, ReceivedVote> outOfElection = new TreeMap<>();
    private final Map<ServerId, Long> answeredAtNanos = new TreeMap<>();
    private ServerState state = ServerState.LOOKING;
    private long round;
    private Vote initial;
    private Vote proposal;
    private Vote current;
    private boolean electing;
    private long repeatNanos;
    private long repeatAtNanos;
    private long decideAtNanos = Long.MAX_VALUE;

    ModelElection(ServerId self, EnsembleConfig config, Consumer<Effect> effects) {
        this.self = self;
        this.config = config;
        this.effects = effects;
        initial = new Vote(self, Zxid.ZERO, 0, 0);
        proposal = initial;
        current = initial;
    }

    /// Null during an election.
    @Nullable
    ServerId leader() {
        return electing ? null : current.leader();
    }

    /// @param last the last zxid, or {@link Zxid#UNKNOWN} if the server may not vote
    void startElection(Zxid last, long epoch, long nowNanos) {
        state = ServerState.LOOKING;
        electing = true;
        round++;
        received.clear();
        outOfElection.clear();
        initial = new Vote(self, last, round, epoch);
        current = initial;
        repeatNanos = FIRST_REPEAT_NANOS;
        repeatAtNanos = nowNanos + repeatNanos;
        decideAtNanos = Long.MAX_VALUE;
        propose(initial);
        countVotes(nowNanos);
    }

    void adopt(long epoch) {
        current = new Vote(current.leader(), current.zxid(), current.round(), epoch);
    }

    long wakeAtNanos() {
        return electing ? Math.min(repeatAtNanos, decideAtNanos) : Long.MAX_VALUE;
    }

    void timePassed(long nowNanos) {
        if (!electing) {
            return;
        }
        if (nowNanos >= decideAtNanos) {
            decide(proposal);
        } else if (nowNanos >= repeatAtNanos) {
            repeatNanos = Math.min(2 * repeatNanos, LAST_REPEAT_NANOS);
            repeatAtNanos = nowNanos + repeatNanos;
            propose(proposal);
        }
    }

    void onNotification(ServerId from, ElectionNotification notification, long nowNanos) {
        Vote vote = notification.vote();
        boolean isLooking = notification.state() == ServerState.LOOKING;
        if (!electing) {
            if (isLooking) {
                send(from, state, current);
            }
        } else if (!config.isVoter(from)) {
            answerNonVoter(from, notification, nowNanos);
        } else if (!config.isVoter(vote.leader())) {
            // The vote is ignored, but its sender still learns of a later round.
            if (isLooking && vote.round() < round) {
                send(from, ServerState.LOOKING, proposal);
            }
        } else if (isLooking) {
            onLookingVote(from, vote, nowNanos);
        } else if (notification.state() != ServerState.OBSERVING) {
            onSettledVote(from, new ReceivedVote(vote, notification.state()));
        }
    }

    /// ZooKeeper answers each time, and so does the sender if it takes this server for a voter. Two
    /// real servers then exchange the same votes without end. Two models leave out the repetitions.
    private void answerNonVoter(ServerId from, ElectionNotification notification, long nowNanos) {
        Long last = answeredAtNanos.get(from);
        boolean isModel = notification.capabilities().equals(PeerCapabilities.NONE);
        if (!isModel || last == null || nowNanos - last >= FIRST_REPEAT_NANOS) {
            answeredAtNanos.put(from, nowNanos);
            send(from, ServerState.LOOKING, proposal);
        }
    }

    private void onLookingVote(ServerId from, Vote vote, long nowNanos) {
        if (vote.round() < round) {
            send(from, ServerState.LOOKING, proposal);
            return;
        }
        if (initial.zxid().equals(Zxid.UNKNOWN) || vote.zxid().equals(Zxid.UNKNOWN)) {
            return;
        }
        if (vote.round() > round) {
            round = vote.round();
            received.clear();
            decideAtNanos = Long.MAX_VALUE;
            initial = withRound(round, initial);
            propose(beats(vote, initial) ? vote : initial);
        } else if (beats(vote, proposal)) {
            decideAtNanos = Long.MAX_VALUE;
            propose(vote);
        }
        received.put(from, new ReceivedVote(vote, ServerState.LOOKING));
        countVotes(nowNanos);
    }

    private void onSettledVote(ServerId from, ReceivedVote heard) {
        Vote vote = heard.vote();
        if (vote.round() == round) {
            received.put(from, heard);
            if (isElected(received, vote, false)) {
                decide(vote);
                return;
            }
        }
        outOfElection.put(from, heard);
        if (isElected(outOfElection, vote, true)) {
            round = vote.round();
            decide(vote);
        }
    }

    private boolean isElected(Map<ServerId, ReceivedVote> votes, Vote vote, boolean sameEpoch) {
        List<ServerId> agreeing = votes.entrySet().stream()
                .filter(entry -> entry.getValue().state() != ServerState.LOOKING)
                .filter(entry -> entry.getValue().vote().leader().equals(vote.leader()))
                .filter(entry -> !sameEpoch || entry.getValue().vote().peerEpoch() == vote.peerEpoch())
                .map(Map.Entry::getKey)
                .toList();
        if (!config.isQuorum(agreeing)) {
            return false;
        }
        ReceivedVote leaders = votes.get(vote.leader());
        return vote.leader().equals(self)
                ? vote.round() == round
                : leaders != null && leaders.state() == ServerState.LEADING;
    }

    private void countVotes(long nowNanos) {
        if (initial.zxid().equals(Zxid.UNKNOWN)) {
            return;
        }
        received.put(self, new ReceivedVote(proposal, ServerState.LOOKING));
        List<ServerId> agreeing = received.entrySet().stream()
                .filter(entry -> entry.getValue().vote().equals(proposal))
                .map(Map.Entry::getKey)
                .toList();
        if (config.isQuorum(agreeing) && decideAtNanos == Long.MAX_VALUE) {
            decideAtNanos = nowNanos + FINALIZE_NANOS;
        }
    }

    private void decide(Vote vote) {
        electing = false;
        decideAtNanos = Long.MAX_VALUE;
        current = withRound(round, vote);
        state = vote.leader().equals(self) ? ServerState.LEADING : ServerState.FOLLOWING;
    }

    private void propose(Vote vote) {
        proposal = withRound(round, vote);
        config.members().keySet().stream()
                .filter(server -> !server.equals(self) && config.isVoter(server))
                .forEach(server -> send(server, ServerState.LOOKING, proposal));
    }

    private void send(ServerId to, ServerState as, Vote vote) {
        effects.accept(new Effect.SendNotification(to, new ElectionNotification(as, vote, FORMAT, config.text())));
    }

    private static Vote withRound(long round, Vote vote) {
        return new Vote(vote.leader(), vote.zxid(), round, vote.peerEpoch());
    }

    private static boolean beats(Vote one, Vote other) {
        if (one.peerEpoch() != other.peerEpoch()) {
            return one.peerEpoch() > other.peerEpoch();
        }
        return one.zxid().equals(other.zxid())
                ? Objects.compare(one.leader(), other.leader(), ServerId::compareTo) > 0
                : one.zxid().isAfter(other.zxid());
    }
}
