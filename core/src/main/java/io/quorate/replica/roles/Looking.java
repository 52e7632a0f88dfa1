package io.quorate.replica.roles;

import io.quorate.model.Sentence;
import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.clients.RequestPipeline;
import io.quorate.replica.state.History;
import io.quorate.replica.state.ServerContext;
import io.quorate.zab.election.Election;
import io.quorate.zab.quorum.Configurations;
import org.jspecify.annotations.Nullable;

/// Searching for a leader. First the disk must have answered everything, since what a server says of
/// its history is what is durable; then the end of the log counts as history, committed or not.
public final class Looking implements Role {
    private final ServerContext self;
    private final RequestPipeline pipeline;

    /// Whom a committed reconfiguration has named; null where a leader must be elected.
    private final @Nullable ServerId designated;

    private long readOnlyAtNanos = Long.MAX_VALUE;
    private boolean begun;
    private boolean hasStalled;
    private boolean hasOfferedReads;
    private long notBeforeNanos = Long.MIN_VALUE;
    private @Nullable Configurations votingBy;

    public Looking(ServerContext self, RequestPipeline pipeline) {
        this(self, pipeline, null);
    }

    private Looking(ServerContext self, RequestPipeline pipeline, @Nullable ServerId designated) {
        this.self = self;
        this.pipeline = pipeline;
        this.designated = designated;
    }

    /// Without an election: `leader` has what is committed, and is to lead.
    static Looking after(ServerContext self, RequestPipeline pipeline, ServerId leader) {
        return new Looking(self, pipeline, leader);
    }

    /// Not at once, for whoever would find the same leader again.
    static Looking after(ServerContext self, RequestPipeline pipeline, long delayNanos) {
        Looking looking = new Looking(self, pipeline);
        looking.notBeforeNanos = self.nowNanos() + delayNanos;
        return looking;
    }

    @Override
    public Role enter() {
        readOnlyAtNanos = self.nowNanos() + self.readOnlyGraceNanos();
        self.emit(new Effect.StateChanged(ServerState.LOOKING, "looking"));
        return go();
    }

    @Override
    public Role step(Event event) {
        if (begun && event instanceof Event.Tick) {
            self.election().timePassed(self.nowNanos());
        }
        if (event instanceof Event.NotificationReceived(ServerId from, var notification)) {
            joinLoneLeader(from, notification);
        }
        return go();
    }

    /// Who leads with an oracle's permission has nobody to confirm it. To follow it does no harm: what it
    /// may decide is settled when this server has arrived.
    private void joinLoneLeader(ServerId from, ElectionNotification notification) {
        if (begun
                && self.election().isSearching()
                && self.oracle().isAsked()
                && notification.state() == ServerState.LEADING
                && notification.vote().leader().equals(from)
                && self.config().isVoter(from)) {
            self.election().designated(from, notification.vote().zxid(), Sentence.of("it says itself"));
        }
    }

    private boolean mayLeadAlone() {
        return self.mayVote()
                && !self.needsSnapshot()
                && self.oracle().appoints(self.election().heardAtNanos());
    }

    /// Whether this server must not answer in elections. Until its search begins the answer would be its
    /// former role, and others would try to follow a leader that has given up.
    public boolean isWithdrawn() {
        return hasStalled && !begun;
    }

    private Role go() {
        hasStalled |= self.disk().isStalled();
        if (!begun && !begin()) {
            return this;
        }
        Election election = self.election();
        if (election.isSearching() && !self.configurations().equals(votingBy)) {
            // Others vote now, or this server has a vote that it had not.
            lookForLeader();
        }
        if (election.isSearching() && mayLeadAlone()) {
            election.leadAlone();
        }
        if (election.isSearching()) {
            return offersReads() ? new ReadOnly(self, pipeline, this) : this;
        }
        return switch (election.state()) {
            case LEADING -> new Leading(self, pipeline);
            case FOLLOWING, OBSERVING ->
                new Following(self, pipeline, election.vote().leader());
            case LOOKING -> this;
        };
    }

    /// Once, after having searched for long. A server whose history does not count has nothing to show.
    private boolean offersReads() {
        if (hasOfferedReads
                || !self.settings().service().readOnlyMode()
                || self.nowNanos() < readOnlyAtNanos
                || !self.mayVote()
                || self.needsSnapshot()) {
            return false;
        }
        hasOfferedReads = true;
        return true;
    }

    /// The history may be of a later epoch than `currentEpoch` says if a synchronisation was
    /// interrupted. Then it holds the whole initial history of that epoch, since the epoch's own txns
    /// come after it: the epoch may be claimed.
    private boolean begin() {
        History history = self.history();
        if (!history.isQuiet() || self.nowNanos() < notBeforeNanos) {
            return false;
        }
        history.adoptLog();
        Zxid last = history.lastLogged();
        if (last.epoch() > history.currentEpoch()) {
            history.saveEpochs(Math.max(last.epoch(), history.acceptedEpoch()), last.epoch(), self.effects());
            return false;
        }
        if (mayMeetItsFormerLeader() && history.acceptedEpoch() == history.currentEpoch()) {
            history.saveEpochs(history.currentEpoch() + 1, history.currentEpoch(), self.effects());
            return false;
        }
        begun = true;
        if (designated != null) {
            self.election().designated(designated, last, Sentence.of("the new configuration says"));
        } else {
            lookForLeader();
        }
        return true;
    }

    /// Where the successor is from now on the former leader may still let followers in, if the two have exchanged their
    /// ports, as ZooKeeper's does. It commits nothing more, so its epoch must be over for who has left it.
    private boolean mayMeetItsFormerLeader() {
        ServerId former = self.election().leader();
        return designated != null
                && former != null
                && !designated.equals(self.id())
                && !designated.equals(former)
                && self.membership().hasTakenThePlace(designated, former);
    }

    private void lookForLeader() {
        votingBy = self.configurations();
        History history = self.history();
        self.election()
                .lookForLeader(
                        self.mayVote() ? history.lastLogged() : Zxid.UNKNOWN, history.currentEpoch(), self.nowNanos());
    }

    @Override
    public void leave() {
        // The election goes on answering others.
    }

    @Override
    public long wakeAtNanos() {
        if (!begun) {
            return self.nowNanos() < notBeforeNanos ? notBeforeNanos : Long.MAX_VALUE;
        }
        boolean waits = self.settings().service().readOnlyMode() && self.nowNanos() < readOnlyAtNanos;
        long electionNanos = self.election().wakeAtNanos();
        return waits ? Math.min(readOnlyAtNanos, electionNanos) : electionNanos;
    }

    @Override
    public ServerState state() {
        return ServerState.LOOKING;
    }

    @Override
    public String phase() {
        return "election";
    }
}
