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

/// The role during leader election. The election starts when all storage commands have completed, because a
/// server votes only with its durable history. That history includes uncommitted txns at the end of the log.
public final class Looking implements Role {
    private final ServerContext self;
    private final RequestPipeline pipeline;

    /// The leader that a committed reconfiguration has designated; null if an election is needed.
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

    /// Skips the election: `leader` has all committed txns and was designated by a reconfiguration.
    static Looking after(ServerContext self, RequestPipeline pipeline, ServerId leader) {
        return new Looking(self, pipeline, leader);
    }

    /// Delays the election, for a server that would probably find the same leader again.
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

    /// A server that leads with the oracle's permission has no quorum to confirm it. Following it is safe: once
    /// this server is synchronized, commits need both servers again.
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

    /// Whether this server must not answer election notifications, after its disk has stalled. Until its election
    /// starts it would report its former role, and others would try to follow a leader that has stepped down.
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
            // The set of voters has changed, so restart the election.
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

    /// True once, after the grace period. A server without a valid history never enters read-only mode.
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

    /// Starts the election if the disk is idle and the epochs are saved, and returns whether it did.
    ///
    /// After an interrupted synchronization, the last zxid may be of a later epoch than `currentEpoch`. The log
    /// then contains that epoch's whole initial history, which precedes its txns, so the epoch can be adopted.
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

    /// Whether the designated leader has taken over the former leader's address. The former leader may still
    /// accept followers there, as ZooKeeper does, but commits nothing. This server must then fence off the old
    /// epoch.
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
        // The election continues to answer other servers.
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
