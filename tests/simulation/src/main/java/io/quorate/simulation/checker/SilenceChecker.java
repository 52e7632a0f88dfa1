package io.quorate.simulation.checker;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.PeerCapabilities;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.FailoverSettings;
import io.quorate.replica.LinkId;
import io.quorate.simulation.report.Counters;
import io.quorate.simulation.report.Guarantee;
import io.quorate.simulation.world.EnsembleSettings;
import io.quorate.simulation.world.ServerView;
import io.quorate.simulation.world.SimulationListener;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// I-SILENCE: a follower leaves a silent leader soon after a quorum has lost it, and otherwise not before `syncLimit`.
/// A leader steps down soon after its quorum has fallen silent.
///
/// Must see each step before the {@link ZabChecker}, from which it takes the state before the step.
public final class SilenceChecker implements SimulationListener {

    private final ZabChecker zab;
    private final FailoverSettings settings;
    private final long syncLimitNanos;
    private final Counters counters;

    private final TrackedServer server;
    private final PeerSilence.Time time = new PeerSilence.Time();
    private @Nullable FollowerSilence following;

    /// For a leader, the voters that owe it packets: those that get heartbeats, and those without a link. Any
    /// other voter counts as present. Never iterated.
    private final Map<ServerId, PeerSilence> awaited = new HashMap<>();

    /// The failover settings in the last LEADERINFO.
    private PeerCapabilities announced = PeerCapabilities.NONE;

    private boolean handsOver;

    public SilenceChecker(ServerId id, ZabChecker zab, EnsembleSettings setting, Counters counters) {
        server = zab.server(id);
        this.zab = zab;
        settings = setting.failover();
        syncLimitNanos = TimeUnit.MILLISECONDS.toNanos((long) setting.syncLimitTicks() * setting.tickMillis());
        this.counters = counters;
    }

    @Override
    public void stepped(ServerView view, Event event, List<Effect> effects) {
        if (view.isForeign()) {
            return;
        }
        time.setBroadcasting(server.isBroadcasting(), syncLimitNanos);
        onEvent(event);
        boolean stays = true;
        for (Effect effect : effects) {
            if (effect instanceof Effect.StateChanged(ServerState state, String _) && state == ServerState.LOOKING) {
                onRoleEnded(event);
                stays = false;
            } else {
                onEffect(effect);
            }
        }
        if (stays && event instanceof Event.Tick && settings.detectsSilence() && server.isBroadcasting()) {
            if (following != null) {
                following.checkStays();
            } else if (!handsOver) {
                checkHearsQuorum();
            }
        }
    }

    private void onEvent(Event event) {
        switch (event) {
            case Event.Tick(long nowNanos, long _) ->
                time.advance(nowNanos, 2 * settings.heartbeatNanos(), isDiskIdle());
            case Event.LogFlushed _, Event.EpochsSaved _, Event.LogTruncated _, Event.SnapshotInstalled _ ->
                time.onDiskCompletion(isDiskIdle());
            case Event.FromLeader(LinkId link, var message) -> onLeaderPacket(link, message);
            case Event.FromLearner(LinkId _, PeerMessage.LearnerInfo info) -> awaited.remove(info.server());
            case Event.FromLearner(LinkId link, var _) -> onActivity(link);
            case Event.TransferProgress(LinkId link) -> onActivity(link);
            case Event.LinkLost(LinkId link) -> await(link);
            case Event.NotificationReceived(ServerId from, var notification)
            when following != null -> following.onNotification(from, notification);
            default -> {
                // Says nothing about a peer.
            }
        }
    }

    private void onLeaderPacket(LinkId link, PeerMessage.FromLeader message) {
        if (following == null || !following.isOn(link)) {
            return;
        }
        following.onPacket();
        if (message instanceof PeerMessage.LeaderInfo info) {
            announced = info.capabilities();
        } else if (message instanceof PeerMessage.UpToDate && announced.leaderTimeoutMillis() > 0) {
            following.expectHeartbeats();
        }
    }

    private void onActivity(LinkId link) {
        if (following != null && following.isOn(link)) {
            following.onPacket();
            return;
        }
        PeerSilence silence = awaited.get(server.learnerOn(link));
        if (silence != null) {
            silence.onPacket();
        }
    }

    private void onEffect(Effect effect) {
        switch (effect) {
            case Effect.Append _, Effect.SaveEpochs _, Effect.TruncateLog _, Effect.InstallSnapshot _ ->
                time.onDiskBusy();
            case Effect.ConnectToLeader(LinkId link, ServerId leader, long _) ->
                following = new FollowerSilence(server, link, leader, time, settings);
            case Effect.ConnectToObserverMaster(LinkId link, ServerId master, long _) ->
                following = new FollowerSilence(server, link, master, time, settings);
            case Effect.SendNotification(ServerId to, var notification)
            when notification.suspectsLeader() -> {
                if (following == null || !settings.detectsSilence()) {
                    throw Guarantee.I_MSG.violation("server %s (%s) sends %s", server, server.detail, notification);
                }
                following.onQuestion(to, notification);
            }
            case Effect.SendToPeer(LinkId link, PeerMessage.UpToDate _) -> {
                ServerId learner = server.learnerOn(link);
                if (learner != null && !zab.server(learner).appliesAhead) {
                    await(link);
                }
            }
            case Effect.SendToPeer(LinkId _, PeerMessage.HandOver _) -> handsOver = true;
            case Effect.SendToPeer(LinkId _, PeerMessage.CommitAndActivate(var _, ServerId designated)) ->
                handsOver |= !designated.equals(server.id());
            default -> {
                // Starts no timeout.
            }
        }
    }

    private void await(LinkId link) {
        ServerId learner = server.learnerOn(link);
        if (learner != null) {
            awaited.put(learner, new PeerSilence(time, settings.leaderTimeoutNanos()));
        }
    }

    /// A follower also leaves on a tick if its disk has stalled.
    private void onRoleEnded(Event event) {
        boolean isTimeout =
                (event instanceof Event.Tick && isDiskIdle()) || event instanceof Event.NotificationReceived;
        if (following != null && isTimeout && server.isBroadcasting() && following.checkLeaves(syncLimitNanos)) {
            counters.count("silent leader left");
        }
        if (server.isBroadcasting() && !handsOver && (following == null || isTimeout)) {
            time.allowPause(syncLimitNanos);
        }
        following = null;
        handsOver = false;
        awaited.clear();
    }

    private boolean isDiskIdle() {
        return server.disk.pendingCommands() == 0;
    }

    private void checkHearsQuorum() {
        List<ServerId> heard = new ArrayList<>();
        for (ServerId voter : server.configFiles.current().voterIds()) {
            PeerSilence silence = awaited.get(voter);
            if (silence == null
                    ? voter.equals(server.id())
                            || server.linksTo(voter).findAny().isPresent()
                    : !silence.isOverdue()) {
                heard.add(voter);
            } else if (silence == null) {
                awaited.put(voter, new PeerSilence(time, settings.leaderTimeoutNanos()));
                heard.add(voter);
            }
        }
        if (!server.configFiles.current().current().isQuorum(heard)) {
            throw Guarantee.I_SILENCE.violation(
                    "server %s still leads, but has long heard only from %s", server, heard);
        }
    }
}
