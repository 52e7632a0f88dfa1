package io.quorate.replica.roles;

import io.quorate.model.Sentence;
import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.Rejoin;
import io.quorate.replica.Rejoining;
import io.quorate.replica.Settings;
import io.quorate.replica.clients.RequestPipeline;
import io.quorate.replica.context.ServerContext;
import io.quorate.replica.history.History;
import io.quorate.replica.step.ReplicaClock;
import io.quorate.replica.voting.VotingState;
import io.quorate.zab.election.Election;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.timer.Timeout;
import io.quorate.zab.timer.Timer;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The role during leader election. The election starts when all storage commands have completed, because a
/// server votes only with its durable history. That history includes uncommitted txns at the end of the log.
public final class Looking implements Role {
    /// The minimum duration of an election before read-only mode starts, as in ZooKeeper.
    private static final int READ_ONLY_GRACE_MILLIS = 2000;

    private final ServerContext context;
    private final Settings settings;
    private final History history;
    private final Election election;
    private final ReplicaClock clock;
    private final RequestPipeline pipeline;

    /// The leader that a reconfiguration or the former leader has designated; null if an election is needed.
    private final @Nullable ServerId designated;

    private final Timer electionDelay = new Timer(Timeout.ELECTION_DELAY);
    private final Timer candidacyDelay = new Timer(Timeout.CANDIDACY_DELAY);
    private final Timer readOnlyDelay = new Timer(Timeout.READ_ONLY);
    private final Timer rejoinLimit = new Timer(Timeout.REJOIN);
    private final Timer missedProposal = new Timer(Timeout.MISSED_PROPOSAL);
    private boolean isHandOver;
    private boolean electionStarted;
    private boolean hasStalled;
    private boolean awaitsNotification;
    private boolean hasGivenUp;
    private @Nullable Configurations electionConfigs;

    public Looking(ServerContext context, RequestPipeline pipeline) {
        this(context, pipeline, null);
    }

    private Looking(ServerContext context, RequestPipeline pipeline, @Nullable ServerId designated) {
        this.context = context;
        settings = context.settings();
        history = context.history();
        election = context.election();
        clock = context.clock();
        this.pipeline = pipeline;
        this.designated = designated;
    }

    /// Skips the election: `leader` has all committed txns and was designated by a reconfiguration.
    static Looking after(ServerContext context, RequestPipeline pipeline, ServerId leader) {
        return new Looking(context, pipeline, leader);
    }

    /// Skips the election: the former leader has handed over to `successor`.
    static Looking afterHandOver(ServerContext context, RequestPipeline pipeline, ServerId successor) {
        Looking looking = new Looking(context, pipeline, successor);
        looking.isHandOver = true;
        return looking;
    }

    /// Delays the election, for a server that would probably find the same leader again.
    static Looking after(ServerContext context, RequestPipeline pipeline, long delayNanos) {
        Looking looking = new Looking(context, pipeline);
        looking.electionDelay.start(context.clock().nowNanos(), delayNanos);
        return looking;
    }

    /// For a leader whose followers are silent. It has the best history and would win again, even if it cannot
    /// receive. So it stays out of the election until another server reaches it, or for a while.
    static Looking afterSilence(ServerContext context, RequestPipeline pipeline) {
        Looking looking = after(context, pipeline, context.settings().failover().handOverNanos());
        looking.awaitsNotification = true;
        return looking;
    }

    /// For a server whose right to vote has changed. It withdraws its vote at once, even if its disk is busy.
    static Looking withoutVote(ServerContext context, RequestPipeline pipeline) {
        Looking looking = new Looking(context, pipeline);
        looking.lookForLeader();
        return looking;
    }

    @Override
    public Role enter() {
        int graceMillis = Math.max(READ_ONLY_GRACE_MILLIS, settings.tickMillis());
        if (settings.service().readOnlyMode()) {
            // Read-only mode disconnects the held clients, which ZooKeeper would still keep.
            long heldNanos = pipeline.isHolding()
                    ? Math.min(
                            context.leaderTimeout().untilSyncLimitNanos(),
                            TimeUnit.MILLISECONDS.toNanos(settings.failover().maxHoldMillis()))
                    : 0;
            readOnlyDelay.start(clock.nowNanos(), Math.max(heldNanos, TimeUnit.MILLISECONDS.toNanos(graceMillis)));
        }
        if (context.leaderTimeout().wasUnreached()) {
            // For a while, this server votes only for others that have its whole history. Two such servers would
            // otherwise win in turn.
            candidacyDelay.start(clock.nowNanos(), settings.failover().handOverNanos());
        }
        context.outbox().emit(new Effect.StateChanged(ServerState.LOOKING, "looking"));
        return advance();
    }

    @Override
    public Role step(Event event) {
        if (electionStarted && event instanceof Event.Tick) {
            election.onTick(clock.nowNanos());
        }
        if (event instanceof Event.NotificationReceived(ServerId from, var notification)) {
            joinLoneLeader(from, notification);
            learnMissedProposal(from, notification);
        }
        return advance();
    }

    private void learnMissedProposal(ServerId from, ElectionNotification notification) {
        if (!notification.proposedConfig().isEmpty()
                && electionStarted
                && election.isSearching()
                && context.hasFullVote()
                && !context.standing().ignores(from, notification)
                && context.membership().learnMissedProposal(from, notification)) {
            missedProposal.start(clock.nowNanos(), clock.ticksNanos(settings.syncLimitTicks()));
        }
    }

    /// A server that leads with the oracle's permission has no quorum to confirm it. Following it is safe: once
    /// this server is synchronized, commits need both servers again.
    private void joinLoneLeader(ServerId from, ElectionNotification notification) {
        if (electionStarted
                && election.isSearching()
                && context.oracle().applies()
                && !context.standing().ignores(from, notification)
                && notification.state() == ServerState.LEADING
                && notification.vote().leader().equals(from)
                && context.membership().config().isVoter(from)) {
            election.acceptDesignatedLeader(from, notification.vote().zxid(), Sentence.of("its own notification"));
        }
    }

    private boolean mayLeadAlone() {
        return context.hasFullVote()
                && !context.needsSnapshot()
                && context.oracle().permitsLeadingAlone(election.lastContactNanos());
    }

    /// Whether this server must not answer election notifications, after a stall or a silence. Until its election
    /// starts it would report its former role, and others would try to follow a leader that has stepped down.
    public boolean isWithdrawn() {
        return (hasStalled || awaitsNotification) && !electionStarted;
    }

    /// Call before the election gets a notification.
    Role onReached() {
        if (!awaitsNotification || electionStarted) {
            return this;
        }
        electionDelay.stop();
        return advance();
    }

    @Override
    public Role advance() {
        hasStalled |= context.disk().isTooSlowToLead();
        pipeline.onLooking();
        if (!electionStarted && !tryStartElection()) {
            return this;
        }
        if (election.isSearching() && missedProposal.isDue(clock.nowNanos())) {
            missedProposal.stop();
            context.membership().forgetMissedProposal();
        }
        if (election.isSearching() && !context.membership().configurations().equals(electionConfigs)) {
            // The set of voters has changed, so restart the election.
            lookForLeader();
        }
        if (election.isSearching() && candidacyDelay.isDue(clock.nowNanos())) {
            candidacyDelay.stop();
            lookForLeader();
        }
        if (election.isSearching() && mayLeadAlone()) {
            election.leadAlone();
        }
        if (election.isSearching()) {
            giveUpWithoutQuorum();
            return tryEnterReadOnly() ? new ReadOnly(context, pipeline, this) : this;
        }
        if (context.membership().config().isVoter(election.vote().leader())) {
            // This leader may not have the change, and this server must not activate it.
            context.membership().forgetMissedProposal();
        }
        if (designated == null && election.hasChangedItsVote()) {
            // The candidate that had this vote may have won with it, and would wait for this server.
            election.notifier().announceState();
        }
        // The winner may have failed, or may not be able to receive. Its electors may have failed or left.
        long patienceNanos = isHandOver
                ? settings.failover().handOverNanos()
                : context.leaderTimeout().startAttempt();
        return switch (election.state()) {
            case LEADING -> new Leading(context, pipeline, patienceNanos, isHandOver);
            case FOLLOWING, OBSERVING ->
                new Following(
                        context,
                        pipeline,
                        election.vote().leader(),
                        isHandOver || answersSoon() ? patienceNanos : Long.MAX_VALUE);
            case LOOKING -> this;
        };
    }

    /// ZooKeeper's leader writes a snapshot before it answers, and an abstaining server waits for its admission.
    private boolean answersSoon() {
        return !(context.standing().state() instanceof VotingState.Abstaining)
                && !context.membership().isObserver()
                && !context.software().mayRunZooKeeper(election.vote().leader());
    }

    /// A damaged server waits `initLimit` before it gives up, because a recovered server may be starting.
    private void giveUpWithoutQuorum() {
        Rejoining rejoining = context.standing().rejoining(false);
        if (hasGivenUp
                || rejoining.reason() != Rejoin.DAMAGED
                || !rejoining.lacksQuorum()
                || !rejoining.servers().contains(settings.self())) {
            rejoinLimit.stop();
        } else if (rejoinLimit.isStopped()) {
            rejoinLimit.start(clock.nowNanos(), clock.ticksNanos(settings.initLimitTicks()));
        } else if (rejoinLimit.isDue(clock.nowNanos())) {
            hasGivenUp = true;
            rejoinLimit.stop();
            context.outbox().emit(new Effect.CannotRejoin(rejoining.servers()));
        }
    }

    /// True once, after the grace period. A server without a valid history never enters read-only mode.
    private boolean tryEnterReadOnly() {
        if (!readOnlyDelay.isDue(clock.nowNanos()) || !context.hasFullVote() || context.needsSnapshot()) {
            return false;
        }
        readOnlyDelay.stop();
        return true;
    }

    /// Starts the election if the disk is idle and the epochs are saved, and returns whether it did.
    ///
    /// After an interrupted synchronization, the last zxid may be of a later epoch than `currentEpoch`. The log
    /// then contains that epoch's whole initial history, which precedes its txns, so the epoch can be adopted.
    private boolean tryStartElection() {
        if (!history.isIdle() || electionDelay.isRunning(clock.nowNanos())) {
            return false;
        }
        if (history.tree().isOutline()) {
            history.reload();
            return false;
        }
        history.applyWholeLog(pipeline::onAppliedUncommitted);
        Zxid last = history.lastLogged();
        if (last.epoch() > history.currentEpoch()) {
            history.saveEpochs(Math.max(last.epoch(), history.acceptedEpoch()), last.epoch());
            return false;
        }
        if (mayReachFormerLeader() && history.acceptedEpoch() == history.currentEpoch()) {
            history.saveEpochs(history.currentEpoch() + 1, history.currentEpoch());
            return false;
        }
        context.membership().forgetMissedProposal();
        electionStarted = true;
        if (designated != null
                && !(designated.equals(settings.self()) && context.standing().hasWrongTree())) {
            election.acceptDesignatedLeader(
                    designated,
                    last,
                    isHandOver ? Sentence.of("the former leader") : Sentence.of("the new configuration"));
            if (isHandOver) {
                election.notifier().announceState();
            }
        } else {
            lookForLeader();
        }
        return true;
    }

    /// Whether the designated leader has taken over the former leader's address. The former leader may still
    /// accept followers there, as ZooKeeper does, but commits nothing. This server must then fence off the old
    /// epoch.
    private boolean mayReachFormerLeader() {
        ServerId former = election.leader();
        return designated != null
                && former != null
                && !designated.equals(settings.self())
                && !designated.equals(former)
                && context.membership().hasTakenOverAddress(designated, former);
    }

    private void lookForLeader() {
        electionConfigs = context.membership().configurations();
        context.standing().setLeading(false);
        switch (context.standing().state()) {
            case VotingState.Voting ignored
            when context.standing().hasWrongTree() || !candidacyDelay.isStopped() ->
                election.support(history.currentEpoch(), history.lastLogged(), clock.nowNanos());
            case VotingState.Voting ignored ->
                election.lookForLeader(history.lastLogged(), history.currentEpoch(), clock.nowNanos());
            case VotingState.Supporting min ->
                election.support(
                        min.winner().history().epoch(), min.winner().history().last(), clock.nowNanos());
            case VotingState.Abstaining ignored -> election.abstain(clock.nowNanos());
        }
    }

    @Override
    public void leave() {
        // The election continues to answer other servers.
    }

    @Override
    public long wakeAtNanos() {
        if (!electionStarted) {
            return electionDelay.isRunning(clock.nowNanos()) ? electionDelay.atNanos() : Long.MAX_VALUE;
        }
        boolean awaitsReadOnly = readOnlyDelay.isRunning(clock.nowNanos());
        long electionNanos = Math.min(
                Math.min(election.wakeAtNanos(), candidacyDelay.atNanos()),
                Math.min(rejoinLimit.atNanos(), missedProposal.atNanos()));
        return awaitsReadOnly ? Math.min(readOnlyDelay.atNanos(), electionNanos) : electionNanos;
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
