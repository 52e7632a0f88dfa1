package io.quorate.replica.roles;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.replica.Status;
import io.quorate.replica.clients.RequestPipeline;
import io.quorate.replica.context.ServerContext;
import io.quorate.replica.roles.follower.Connecting;
import io.quorate.replica.roles.follower.FollowerPhase;
import io.quorate.replica.roles.follower.LeaderLink;
import io.quorate.replica.roles.follower.LearnerRole;
import io.quorate.replica.roles.follower.Replicating;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The role of a follower or observer. It passes events to the current {@link FollowerPhase}, and ends:
///
/// | when | decided by |
/// | --- | --- |
/// | the link closes or cannot be opened; before LEADERINFO, after some redials | {@link FollowerPhase#onLinkLost} |
/// | the link is idle for `initLimit`, or for `syncLimit` after UPTODATE | {@link LeaderLink#onTick} |
/// | the elected server does not answer in time, has ended, looks again, or has a leader itself | {@link LeaderLink} |
/// | the leader is silent for `leaderTimeoutMillis` or more, and for a voter, a quorum agrees | `LeaderSuspicion` |
/// | the leader's epoch is outdated, or its zxids are unreadable | {@link Connecting} |
/// | the log cannot or must not be truncated, or too many txns arrive meanwhile | `Truncating` |
/// | a packet does not fit the phase, the log or the tree | `FollowerPhase`, `ReceivedProposals`, `DigestCheck` |
/// | it needs the memory of a tree that is being written | `FollowerPhase` |
/// | an observer's heap cannot hold the tree | `LoggingPhase`, `ReceivingHistory` |
/// | its disk has stalled (observer: and is far behind), or a deferred snapshot is due | {@link Replicating#onTick} |
/// | the leader hands over | {@link #advance} |
/// | a reconfiguration changes its role, its leader or the leader's address | {@link LearnerRole} |
/// | another server's report changes its right to vote | `Standing`, called by {@link Replica} |
public final class Following implements Role {
    private final ServerContext context;
    private final RequestPipeline pipeline;
    private final LearnerRole role;
    private final LeaderLink link;
    private FollowerPhase phase;

    /// @param patienceNanos LEADERINFO must arrive within this time; `Long.MAX_VALUE` if only `initLimit` applies
    Following(ServerContext context, RequestPipeline pipeline, ServerId elected, long patienceNanos) {
        this.context = context;
        this.pipeline = pipeline;
        role = new LearnerRole(context.settings().self(), context.membership(), elected, context.nextMaster(elected));
        link = new LeaderLink(context, role, patienceNanos);
        phase = new Connecting(context, pipeline, role, link);
    }

    @Override
    public Role enter() {
        context.outbox().emit(role.entered(phase.name()));
        link.dial();
        return this;
    }

    @Override
    public Role step(Event event) {
        switch (event) {
            case Event.FromLeader(LinkId id, var message)
            when link.hasId(id) -> {
                link.onActivity();
                phase = phase.onPacket(message);
            }
            case Event.TransferProgress(LinkId id) when link.hasId(id) -> link.onActivity();
            case Event.LinkLost(LinkId id) when link.hasId(id) -> phase.onLinkLost();
            case Event.Tick ignored -> phase.onTick();
            case Event.NotificationReceived(ServerId from, var notification) -> link.onNotification(from, notification);
            case Event.PeerLost(ServerId peer) -> link.onPeerLost(peer);
            default -> phase = phase.onEvent(event);
        }
        return advance();
    }

    @Override
    public boolean handleRoutine(Event event) {
        if (event instanceof Event.FromLeader packet
                && link.hasId(packet.link())
                && phase instanceof Replicating replicating
                && replicating.handleRoutine(packet.message())) {
            link.onActivity();
            return true;
        }
        return false;
    }

    @Override
    public Role advance() {
        if (!link.hasFailed()) {
            phase.advance();
        }
        if (phase instanceof Replicating replicating) {
            ServerId handedOverTo = replicating.handedOverTo();
            if (handedOverTo != null) {
                return Looking.afterHandOver(context, pipeline, handedOverTo);
            }
            ServerId designated = replicating.designatedLeader();
            if (designated != null && !link.hasFailed()) {
                return Looking.after(context, pipeline, designated);
            }
        }
        return link.hasFailed() ? Looking.after(context, pipeline, electionDelayNanos()) : this;
    }

    /// A leader that rejects this server closes the link and would do so again. The delay prevents a busy loop.
    private long electionDelayNanos() {
        if (role.isObserver()) {
            return context.observerDelayNanos() + context.memory().retryDelayNanos();
        }
        int delayMillis = phase.mayBeRejected() ? context.settings().peers().minRepeatMillis() : 0;
        return TimeUnit.MILLISECONDS.toNanos(delayMillis);
    }

    @Override
    public @Nullable String requestHandOver(@Nullable ServerId wanted) {
        return wanted != null && role.knowsLeader() && phase instanceof Replicating replicating
                ? replicating.requestHandOver(wanted)
                : "this server is not the leader";
    }

    @Override
    public void leave() {
        pipeline.hold();
        phase.leave();
        link.close();
    }

    @Override
    public long wakeAtNanos() {
        return phase.wakeAtNanos();
    }

    @Override
    public ServerState state() {
        return role.state();
    }

    @Override
    public String phase() {
        return phase.name();
    }

    @Override
    public boolean isBroadcasting() {
        return phase instanceof Replicating;
    }

    /// The server that an observer is connected to; null for a follower.
    public @Nullable ServerId master() {
        return role.isObserver() ? role.master() : null;
    }

    public boolean knowsLeader() {
        return role.knowsLeader();
    }

    @Override
    public Status.Learners learners() {
        return phase instanceof Replicating replicating ? replicating.learners() : Status.Learners.NONE;
    }

    @Override
    public List<ServerId> inSync() {
        return phase instanceof Replicating replicating ? replicating.inSync() : List.of();
    }
}
