package io.quorate.replica.roles.follower;

import io.quorate.model.Sentence;
import io.quorate.protocol.peer.PeerCapabilities;
import io.quorate.protocol.peer.PeerCodec;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.replica.clients.RequestPipeline;
import io.quorate.replica.context.ServerContext;

/// Sends FOLLOWERINFO or OBSERVERINFO, and checks the epoch that the leader proposes.
public final class Connecting extends FollowerPhase {
    private boolean isConnected;

    public Connecting(ServerContext context, RequestPipeline pipeline, LearnerRole role, LeaderLink link) {
        super(context, pipeline, role, link);
    }

    @Override
    public String name() {
        return "discovery";
    }

    @Override
    public FollowerPhase onEvent(Event event) {
        if (event instanceof Event.LeaderConnected(LinkId id) && link.hasId(id)) {
            isConnected = true;
            link.onActivity();
            link.send(new PeerMessage.LearnerInfo(
                    role.isObserver(),
                    acceptedEpoch(),
                    context.settings().self(),
                    PeerCodec.PROTOCOL_VERSION,
                    context.standing().memberLists().versionForLeader(),
                    PeerCapabilities.ofServer(context.settings().txns().maxReadBytes())
                            .with(
                                    PeerCapabilities.Feature.HELD_CLIENTS,
                                    pipeline.isHolding() && pipeline.connections() > 0),
                    context.standing().report()));
        }
        return this;
    }

    @Override
    public FollowerPhase onPacket(PeerMessage.FromLeader message) {
        if (!isConnected || !(message instanceof PeerMessage.LeaderInfo info)) {
            return super.onPacket(message);
        }
        long epoch = info.newEpoch();
        if (info.longCounters()) {
            failForLongCounters();
        } else if (context.standing().joining().refuses(info)) {
            link.fail(Sentence.of("leader %s has another history than this server", role.master()));
        } else if (epoch < acceptedEpoch()) {
            link.fail(Sentence.of(
                    "leader %s proposes epoch %d, but the accepted epoch is already %d",
                    role.master(), epoch, history.acceptedEpoch()));
        } else {
            return new AcceptingEpoch(this, info).enter();
        }
        return this;
    }

    @Override
    public void onLinkLost() {
        if (isConnected && context.election().vote().hasLongCounter()) {
            failForLongCounters();
        } else if (isConnected && link.tryRedial()) {
            isConnected = false;
        } else {
            link.onBroken();
        }
    }

    private long acceptedEpoch() {
        return context.standing().joining().joinsAsEmpty() ? 0 : history.acceptedEpoch();
    }

    private void failForLongCounters() {
        link.fail(Sentence.of(
                "leader %s uses zxids with 40-bit counters, which this release cannot read", role.master()));
    }

    @Override
    public boolean mayBeRejected() {
        return isConnected;
    }
}
